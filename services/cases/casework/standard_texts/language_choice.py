"""Chooses the language in which somebody reads a standard text."""

from __future__ import annotations

from services.cases.casework.standard_texts.content import TEXT, TITLE, Texts
from services.cases.catalogue.in_memory import LANGUAGES
from services.cases.rules.validation import MAX_NOTE


def title_for(texts: Texts, reader: str | None) -> str:
    return texts[_language_for(texts, reader)][TITLE]


def text_for(texts: Texts, reader: str | None, addressee: str | None) -> str:
    """Return the text in the language of its addressee: the applicant, or the writer of a message.

    If the officer reads another language, the officer's version follows below it. Nobody has to sign what they cannot
    read, and colleagues who open the case later can read the note, too.
    """
    own = _language_for(texts, reader)
    theirs = _language_for(texts, addressee)
    both = f"{texts[theirs][TEXT]}\n\n{texts[own][TEXT]}"
    return texts[theirs][TEXT] if _family(own) == _family(theirs) or len(both) > MAX_NOTE else both


def _language_for(texts: Texts, reader: str | None) -> str:
    """Return the best language for somebody: their own, the same one in the other script, or the first that the text
    has."""
    preferred = reader or LANGUAGES[0]
    written = [language for language in LANGUAGES if language in texts]
    return min(written, key=lambda language: (language != preferred, _family(language) != _family(preferred)))


def _family(language: str) -> str:
    return language.partition("-")[0]
