"""Finds where somebody signs or stamps. Who does is for the editor to say."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Final

from chassis.domain.paper_forms.layout import Signature, Span
from gateway.pages.online_forms.proposals.fields import Line
from gateway.pages.online_forms.proposals.gaps import DAY, RUN_START, SPACE
from gateway.pages.online_forms.proposals.words import compact

_VERB: Final = r"(?:签\s{0,6}[字名章收]|[盖公印]\s{0,6}章|专用章(?=[)）])|[捺按手指]印|(?<=[(（])章)"
_SIGN: Final = rf"{_VERB}(?:确认|处|栏)?[)）]?(?:[(（][^()（）]{{1,20}}[)）])?(?:\s?：|(?=[\s_]|$))"
_ROLE: Final = (
    r"(?:(?:申[请报]|承诺|声明|[委受]托|经办|负责|代表|审[核批查]|调查"
    r"|初审|复[核审]|受理|批准|保证|申领|[提领]取|证明)人|领导)\s?："
)
_DATE: Final = r"(?:申请|签[字名署]|填[表报写]|承诺)?(?:日\s{0,6}期|时\s{0,6}间)"
_MARK: Final = re.compile(
    rf"(?:(?P<sign>{_SIGN})|(?P<role>{_ROLE})(?!{SPACE}[(（][^()（）]{{0,6}}{_VERB}))"
    rf"|(?<![^\W_]){_DATE}(?:：|\s{{0,12}}(?=_))(?P<labelled>{DAY}|{SPACE})|{RUN_START}(?P<day>{DAY})(?![^\W_])"
)
_DAY: Final = re.compile(DAY)
_ROOM: Final = re.compile(r"\s{0,2}_++|\s{0,12}(?=\s|$)|")
_SEALED_NAME: Final = re.compile(r"(?:名称|(?:申[请报]|填报)单位)[(（]加?盖?公?章[)）]：?$")
_MAX_LABEL: Final = 32


def is_signature_label(text: str) -> bool:
    return len(text) <= _MAX_LABEL and bool(re.search(f"{_SIGN}$", text)) and not _SEALED_NAME.search(text)


def list_roles(label: str) -> list[str]:
    """Return what a signature's label calls the signer: 申请人 and 经营者 for 申请人（经营者）签字."""
    signer = re.split(_VERB, compact(label))[0]
    return re.findall(r"[^\W或]{2,}", signer)


def is_date_label(text: str) -> bool:
    return bool(re.fullmatch(f"{_DATE}：?", text))


@dataclass(slots=True)
class SignatureReader:
    """Reads one cell, or the lines between two tables or headings."""

    is_closing: bool = False
    """After a statement or in an opinion, a bare 申请人： asks for a signature rather than a name."""
    signatures: list[Signature] = field(default_factory=list)
    _undated: int = 0
    _is_after_text: bool = False

    def read(self, line: Line) -> list[Line]:
        """Return the pieces of the line that are neither a signature nor its date."""
        rest: list[Line] = []
        dates: list[Span] = []
        end = 0
        for mark in _MARK.finditer(line.text):
            before = line.text[max(end, mark.start() - 200) : mark.start()]
            if mark["sign"] or (mark["role"] and (self.is_closing or _DAY.match(line.text, mark.end()))):
                lead = _find_lead(before, mark[0])
                label = compact(lead + mark[0]).replace("_", "").rstrip("：")
                if len(label) > _MAX_LABEL or "□" in label:
                    continue
                self._assign(dates)
                dates = []
                if self._is_after_text and not end:
                    # text stands between it and the earlier signatures, so they share no date
                    self._undated = len(self.signatures)
                if _SEALED_NAME.search(label):
                    self.signatures.append(Signature(span=line.span(mark.end() - 1, mark.end() - 1), label=label))
                    self._undated = len(self.signatures)
                    continue
                rest.append(line.cut(end, mark.start() - len(lead)))
                end = next(_ROOM.finditer(line.text, mark.end())).end()
                self.signatures.append(Signature(span=line.span(mark.end(), end), label=label))
            elif self._undated < len(self.signatures) and not mark["role"] and not (mark["day"] and before.strip()):
                start = mark.start("day" if mark["day"] else "labelled")
                # the space that pushes a date to the right stays
                start = max(start, end, mark.end() - len(line.text[start : mark.end()].lstrip()) - 4)
                dates.append(line.span(start, mark.end()))
                rest.append(line.cut(end, mark.start()))
                end = mark.end()
        self._assign(dates)
        self._is_after_text = not end
        return [*rest, line.cut(end)]

    def _assign(self, dates: Sequence[Span]) -> None:
        """A date that several signatures share belongs to none of them."""
        if len(dates) == len(self.signatures) - self._undated:
            for index, date in enumerate(dates, self._undated):
                self.signatures[index] = self.signatures[index].model_copy(update={"date": date})
        if dates:
            self._undated = len(self.signatures)


def _find_lead(before: str, mark: str) -> str:
    """Return the words that say who signs. In 申请人：____（签字） they stand before the gap."""
    lead = re.split(r"\s\s|[\t\u3000_。：]", before)[-1]
    if lead.lstrip().startswith(("(", "（")) and not mark.endswith("："):
        earlier = before.removesuffix(lead).rstrip("_ \t\u3000")
        if role := re.search(r"[^\s_。：]{1,12}[人表方偶长者主]：?$", earlier):
            return before[role.start() :]
    return lead
