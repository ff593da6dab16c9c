"""Says what the code of a warning only points to: a document's name, or what another case has paid."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from chassis.domain.responses.case_file import CaseFile
from chassis.domain.responses.earlier_cases import EarlierPayment
from gateway.i18n import Catalogue
from gateway.pages.cases import licence_warnings
from gateway.pages.documents.attachments import document_names
from gateway.rpc.methods import cases
from gateway.web.page import Page
from gateway.web.warning_texts import WITH_DOCUMENT, WITH_FIELDS, describe_warning, is_approval_warning
from onehall.contracts.approval_warnings import GRANTED_BEFORE, NO_SUBJECT, REPEAT, REVOKED_BEFORE

_OF_OTHER_CASE: Final = (REPEAT, GRANTED_BEFORE, REVOKED_BEFORE)
_NEED_FILE: Final = frozenset((*WITH_FIELDS, *WITH_DOCUMENT, *_OF_OTHER_CASE))


async def describe_warnings(page: Page, number: str, warnings: Sequence[str]) -> list[str]:
    translate = page.translate
    if _NEED_FILE.isdisjoint(warning.partition(":")[0] for warning in warnings):
        return [describe_warning(warning, translate) for warning in warnings]
    file = await page.call(cases.get_case_file, number)
    of_licence = licence_warnings.describe_with_titles(warnings, licence_warnings.list_titles(file), translate)
    return [of_licence.get(warning) or _describe(warning, file, translate) for warning in warnings]


def describe_confirmed(warnings: Sequence[str], file: CaseFile, translate: Catalogue) -> list[str]:
    """Return the sentences that an officer has confirmed with a proposal."""
    known = licence_warnings.describe_with_titles(warnings, licence_warnings.list_titles(file), translate)
    sentences = []
    for warning in warnings:
        if warning in known:
            sentences.append(known[warning])
        elif is_approval_warning(warning) and warning != NO_SUBJECT:
            sentences.append(_describe(warning, file, translate))
        else:
            sentences.append(translate.word("grounds.warning", warning.partition(":")[0]))
    return list(dict.fromkeys(sentences))


def describe_payment(payment: EarlierPayment, translate: Catalogue) -> str:
    """Return for whom, how much, and into which account, as far as the result states it."""
    parts = []
    if payment["person"]:
        parts.append(translate("earlier-cases.paid-for", name=payment["person"]))
    parts += [translate.pick(term) for term in payment["terms"]] or [translate("earlier-cases.no-amount")]
    if payment["account"]:
        parts.append(translate("earlier-cases.account", digits=payment["account"]))
    return " · ".join(parts)


def _describe(warning: str, file: CaseFile, translate: Catalogue) -> str:
    kind, _, about = warning.partition(":")
    if kind in WITH_DOCUMENT:
        return translate(WITH_DOCUMENT[kind], name=document_names(file["item"], translate).get(about, about))
    sentence = describe_warning(warning, translate)
    if kind not in _OF_OTHER_CASE:
        return sentence
    return f"{sentence} {_describe_other_case(about, file, translate)}".rstrip()


def _describe_other_case(number: str, file: CaseFile, translate: Catalogue) -> str:
    earlier = file.get("earlier_cases")
    if earlier and (payments := earlier.get("payments", {}).get(number)):
        return translate("approval-warning.paid", payment=describe_payment(payments[0], translate))
    for repeat in file.get("repeats", ()):
        if repeat["number"] != number or not repeat["may_open"]:
            continue
        if repeat["was_approved"]:
            return translate("approval-warning.was-approved")
        return translate("approval-warning.undecided")
    return ""
