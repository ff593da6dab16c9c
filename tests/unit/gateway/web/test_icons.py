"""Of thousands of icons and pictures, only those that a page shows are part of the build."""

import re

from gateway.styles.icons_and_pictures import ICONS, ILLUSTRATIONS, PICTURES
from gateway.web.templates import TEMPLATES

LOADER = TEMPLATES["en"].loader
TEXTS = "".join(LOADER.get_source(TEMPLATES["en"], name)[0] for name in TEMPLATES["en"].list_templates())
CALLS = re.findall(r"\bicon\([^)]*\)", TEXTS)
NAMED = {
    r'\bpicture\("([\w-]+)"': (*PICTURES, *ILLUSTRATIONS),
    r'\{% call (?:joy|empty)\(.*, "([\w-]+)"\) %\}': (*PICTURES, *ILLUSTRATIONS),
}


def test_what_a_page_names_is_built_in() -> None:
    # one of two icons may be chosen in the call
    assert set(re.findall(r'"([\w-]+)"', "".join(CALLS))) <= set(ICONS)
    for call, built_in in NAMED.items():
        assert set(re.findall(call, TEXTS)) <= set(built_in)


def test_nothing_else_is_built_in() -> None:
    unused = [name for name in (*ICONS, *PICTURES, *ILLUSTRATIONS) if f'"{name}"' not in TEXTS]
    assert unused == []
