"""Our reader of gettext files gives what Babel's gives, and refuses what it does not know."""

import pytest
from babel.messages.pofile import read_po

from chassis.util.po_files import read_messages
from cli.local.state import ROOT


@pytest.mark.parametrize("package", ["chassis", "cli", "gateway", "services"])
def test_every_file_is_read_as_babel_reads_it(package):
    paths = sorted((ROOT / package).rglob("*.po"))
    assert paths
    for path in paths:
        with path.open("rb") as file:
            assert read_messages(path) == {message.id: message.string for message in read_po(file) if message.id}, path


def test_wrapped_and_escaped_texts_are_read_with_windows_line_ends(tmp_path):
    path = tmp_path / "texts.po"
    path.write_text('# why\nmsgid "a"\nmsgstr ""\n"# \\"b\\"\\n"\n"c\\\\"', newline="\r\n")
    assert read_messages(path) == {"a": '# "b"\nc\\'}


@pytest.mark.parametrize(
    "entry",
    [
        'msgid "a"',
        'msgid "a"\nmsgstr "open',
        'msgid "a "quoted" word"\nmsgstr "b"',
        'msgctxt "menu"\nmsgid "a"\nmsgstr "b"',
        'msgid "day"\nmsgid_plural "days"\nmsgstr[0] "d"',
        "<<<<<<< HEAD",
    ],
)
def test_an_unreadable_entry_is_refused_with_its_line(tmp_path, entry):
    path = tmp_path / "texts.po"
    path.write_text(f'msgid "good"\nmsgstr "fine"\n\n{entry}\n')
    with pytest.raises(ValueError, match=r"texts\.po, line 4: "):
        read_messages(path)
