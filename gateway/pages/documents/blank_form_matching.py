"""Finds the forms to which a file belongs, by its name and its folders."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Sequence
from pathlib import PurePosixPath
from typing import Final, NamedTuple
from unicodedata import normalize

from chassis.domain.responses.item_opening import ServiceForm

_SAMPLE: Final = re.compile(r"(?:示例样表|填写示例|(?<![抽采取])样表|示例|样本|样例|范本)(?=\W|_|$)")
_BLANK: Final = re.compile(r"(?:空白表格|空白表|空表|空白|模板)(?=\W|_|$)")
_NUMBER: Final = re.compile(r"^\W*(?:附件\d*|\d{1,3}[.、) _-])")
_MAX_GENERAL: Final = 5
"""A name of up to so many characters, such as 变更申请表, means another form in each service."""


class Match(NamedTuple):
    kind: str
    forms: list[ServiceForm]
    is_ambiguous: bool


class FormIndex:
    def __init__(self, forms: Sequence[ServiceForm]) -> None:
        self._services = {name for form in forms for name in _service_names(form)}
        self._forms: dict[str, list[ServiceForm]] = defaultdict(list)
        for form in forms:
            names = {_key(form["name"]), _key(re.sub("[(（](?:原件|纸质|一式|加盖).*?[)）]", "", form["name"]))}
            if len(titles := re.findall("《(.+?)》", form["name"])) == 1:
                names.add(_key(titles[0]))
            for name in names | {service + name for service in _service_names(form) for name in names}:
                self._forms[name].append(form)

    def match(self, path: str) -> Match:
        file = PurePosixPath(path.replace("\\", "/"))
        name = _key(file.stem)
        forms = self._forms.get(name, [])
        if named := self._services.intersection(map(_key, file.parent.parts)):
            forms = [form for form in forms if named & _service_names(form)]
        is_general = len(name) <= _MAX_GENERAL and not named
        is_ambiguous = len({form["department"] for form in forms}) > 1 or (is_general and bool(forms))
        is_sample = _SAMPLE.search(file.stem) or any(map(_SAMPLE.fullmatch, file.parent.parts))
        return Match("sample" if is_sample else "blank", forms, is_ambiguous)


def _service_names(form: ServiceForm) -> set[str]:
    return {_key(form["item"]), _key(form["item_name"])}


def _key(name: str) -> str:
    bare = _NUMBER.sub("", _BLANK.sub("", _SAMPLE.sub("", normalize("NFKC", name))))
    return re.sub(r"[\W_]", "", bare).casefold()
