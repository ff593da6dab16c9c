"""The answers of the demo's invented people."""

import re

from cli.demo.sample_applications import Person, fill_in
from services.cases.catalogue import yaml_loader


def test_what_a_chinese_document_prints_is_chinese():
    answers = fill_in(yaml_loader.shipped().get("residence-permit"), Person("1", "王秀英", "110101189001010016"))
    for name in ("current_address", "registered_address", "employer_or_school"):
        assert not re.search("[a-z]", answers[name]), name
