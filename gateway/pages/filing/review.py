"""The review page, the last page of an application: the documents, all answers, the consents and declarations, and the
only button that files it.

Answers can be changed here. Every button first saves what was typed and chosen on the page.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from contextlib import suppress
from dataclasses import dataclass
from typing import Annotated, Any, Final

from fastapi import Query
from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from chassis.domain import for_whom as for_whom_fields
from chassis.domain.responses.drafts import DraftConflict
from gateway.auth.channels import KIOSK_CHANNEL, VISIT_CHANNEL
from gateway.http.lazy_routes import Router
from gateway.pages.cases.action_forms import seen_in
from gateway.pages.cases.staff_view import make_title_formatter
from gateway.pages.documents import online_forms
from gateway.pages.documents.attachments import (
    are_refused,
    brought_later,
    described,
    document_names,
    earlier_files,
    is_gone,
    save_uploads,
    split_document_errors,
)
from gateway.pages.documents.declarations import declarable, declared_in
from gateway.pages.documents.evidence import consents_in, offers
from gateway.pages.filing.applicant_choice import find_stated_membership, may_name_employee
from gateway.pages.filing.autosave import item_of, revision_in, save_draft
from gateway.pages.filing.costs import SHOWN, costs_in, have_changed
from gateway.pages.filing.decision import TO_OFFICER, deciding
from gateway.pages.filing.document_offers import choose_documents, describe_offers
from gateway.pages.filing.draft_context import DraftContext, draft_url, open_draft, origin_query, url_after_row_button
from gateway.pages.filing.questions import BACK, autocomplete_for
from gateway.pages.filing.wrong_applicant_warning import id_number_warnings
from gateway.pages.forms import for_whom
from gateway.pages.forms.field_names import html_name
from gateway.pages.forms.fields import shown_value
from gateway.pages.forms.repeating_groups import changes_in, pressed_row, row_of, with_lists
from gateway.pages.forms.schema_form import FilledForm
from gateway.rpc.methods import cases
from gateway.usecases.filing_context import account_of
from gateway.web.edit_conflicts import is_unchanged
from gateway.web.page import Page, ThisPage
from onehall.contracts.errors import DraftChanged, Fault, InvalidInput, ItemVersionOutdated, NotFiledHere, NotFound

router = Router(prefix="/drafts")

MAX_POLLS: Final = 20
"""How often the last page at a kiosk reloads itself to show pictures that a phone has taken. This is for browsers
without scripts."""
PollCount = Annotated[int, Query(ge=0, le=MAX_POLLS)]
"""The query parameter `looks`: how often the page has polled so far."""

RENEWAL = "renewal"
"""The parameter that marks the last page of a renewal. All its answers are already there, because they come from the
certificate that is renewed."""


@dataclass(frozen=True, slots=True)
class Answer:
    """An answer as a kiosk lists it on the last page, with the URL of the page of its question."""

    label: str
    text: str
    source: str
    fault: str
    doubt: str
    address: str
    """The URL of the question. A computed answer has none."""

    @property
    def is_left_out(self) -> bool:
        return not (self.text or self.fault or self.doubt)


@dataclass(frozen=True, slots=True)
class Ticks:
    """The checkboxes that were ticked on the last page, for example for consents. The draft does not save them, so they
    are posted with each form."""

    consents: Collection[str] = ()
    declarations: Collection[str] = ()
    seen: Collection[str] = ()

    @classmethod
    def posted(cls, posted: FormData) -> Ticks:
        return cls(consents_in(posted), declared_in(posted), seen_in(posted))


class AnsweredTwice(DraftChanged):
    """Raised when somebody else has saved another answer to a question that this person has answered on the page.

    `typed` has the answers of this person, and `conflicts` what `cases.save_draft` says about them.
    """

    def __init__(self, draft: str, revision: int, typed: dict[str, Any], conflicts: list[DraftConflict]) -> None:
        super().__init__(draft, revision)
        self.typed = typed
        self.conflicts = conflicts


class OtherPersonChosen(DraftChanged):
    """The answer to "for whom?" has emptied or restored answers. With scripts, the page shows that at once."""


@router.get("/{draft:code}/check")
async def show_answers(page: ThisPage, draft: str, looks: PollCount = 0) -> Response:
    opened = await open_draft(page, draft)
    if opened.draft["newer"]:
        return RedirectResponse(f"{opened.address}?outdated=1", 303)
    return await _page(page, opened, Ticks(), looks=looks)


@router.post("/{draft:code}/submit")
@router.post(f"/{{draft:code}}/submit{TO_OFFICER}")
async def submit(page: ThisPage, draft: str) -> Response:
    posted = await save_uploads(page, lambda _: {"draft": draft})
    item, ticks = await item_of(page, draft, posted), Ticks.posted(posted)
    changed: DraftChanged | None = None
    try:
        revision, answers = await _save_answers(page, draft, item, posted)
        if held_up := await _ask_first(page, draft, item, answers, posted):
            return held_up
        if SHOWN in posted and have_changed((opened := await open_draft(page, draft)).found, posted):
            return await _page(page, opened, ticks, status=409, message=page.translate("costs.changed"))
        return await _file(page, draft, item, posted, revision)
    except InvalidInput as error:
        return await _page(page, await open_draft(page, draft), ticks, status=422, errors=error.faults)
    except NotFiledHere as error:
        message = where_to_go(page, error)
    except DraftChanged as error:
        message, changed = _explain(page, error), error
    except ItemVersionOutdated:
        page.items.forget(item["code"])
        return RedirectResponse(f"{draft_url(page, draft)}?outdated=1", 303)
    return await _page(page, await open_draft(page, draft), ticks, status=409, message=message, changed=changed)


def _explain(page: Page, error: DraftChanged) -> str:
    return page.translate("for-whom.followed" if isinstance(error, OtherPersonChosen) else "filing.changed-meanwhile")


async def _ask_first(
    page: Page, draft: str, item: dict[str, Any], answers: dict[str, Any], posted: FormData
) -> Response | None:
    """Return the page again if a file was refused, or if it has not warned of an implausible answer yet. `answers` is
    empty if the page has changed none."""
    if answers and for_whom.list_unanswered(posted, answers):
        return await _page(page, await open_draft(page, draft), Ticks.posted(posted), status=422)
    other_person: dict[str, tuple[str, str]] = {}
    if page.channel is VISIT_CHANNEL:
        # the draft is gone if the button was pressed twice
        with suppress(NotFound):
            saved = answers or (await open_draft(page, draft)).draft["form"]
            other_person = id_number_warnings(page, item, saved, await account_of(page.rpc, page.actor))
            answers = saved if other_person else answers
    form = FilledForm.filled(item, answers, page.translate).with_more_warnings(other_person) if answers else None
    if not (form and form.with_unseen_warnings(posted).has_faults) and (not are_refused(page) or is_gone(page)):
        return None
    opened = await open_draft(page, draft)
    return await _page(page, opened, Ticks.posted(posted), status=422, posted=posted, other_person=other_person)


@router.post("/{draft:code}/check")
async def save_answers(page: ThisPage, draft: str) -> Response:
    """Save an answer that was changed on the page, and show the page again."""
    posted = await save_uploads(page, lambda _: {"draft": draft})
    return await show_again(page, draft, posted)


async def show_again(page: Page, draft: str, posted: FormData) -> Response:
    """Save what was typed on the page, and show the page again with all its ticked checkboxes. This happens whenever
    somebody uploads a file or changes an answer without scripts, since that sends the whole form."""
    message, changed = "", None
    item = await item_of(page, draft, posted)
    try:
        await _save_answers(page, draft, item, posted)
        message = await choose_documents(page, draft, posted)
        if row := pressed_row(posted, item):
            return RedirectResponse(url_after_row_button(draft_url(page, draft), "check", row, posted), 303)
    except DraftChanged as error:
        message, changed = _explain(page, error), error
    opened = await open_draft(page, draft)
    if BACK in posted and not message:
        return RedirectResponse(opened.before(opened.check.address), 303)
    return await _page(page, opened, Ticks.posted(posted), message=message, changed=changed)


async def _save_answers(page: Page, draft: str, item: dict[str, Any], posted: FormData) -> tuple[int, dict[str, Any]]:
    """Save the answers that were changed on the page. Return the revision of the draft that the person now sees, and
    its answers. Only this revision may be filed. The answers are empty if the page had no questions.

    Raise `DraftChanged` if somebody else has changed an answer in the meantime, because this person has not seen the
    new answer. Raise `AnsweredTwice` if both have changed the same one.
    """
    base = revision_in(posted)
    changes = changes_in(posted, item)
    if not changes:
        return base, {}
    try:
        saved = await save_draft(page, draft, item["code"], changes, posted)
    except NotFound:
        # the draft was already filed: somebody who presses the button twice is then led to the case
        return base, {}
    # without scripts the page sends all answers, also those that its reader has left as they were
    own = [
        each
        for each in saved["conflicts"]
        if "-" in each["field"] or not is_unchanged(posted, each["field"], shown_value(changes[each["field"]]))
    ]
    if own:
        raise AnsweredTwice(draft, saved["revision"], {each["field"]: changes.get(each["field"]) for each in own}, own)
    if saved["conflicts"] or any(value != changes.get(name) for name, value in saved["changed"].items()):
        if for_whom.has_followed(saved, changes):
            raise OtherPersonChosen(draft, saved["revision"])
        raise DraftChanged(draft, saved["revision"])
    added = {name: changes[name] for name in for_whom_fields.FIELDS if changes.get(name)}
    return int(saved["revision"]), saved["form"] | added


async def _file(page: Page, draft: str, item: dict[str, Any], posted: FormData, revision: int) -> Response:
    ticks = Ticks.posted(posted)
    confirmed = online_forms.read_ticked(posted)
    account = await account_of(page.rpc, page.actor)
    with deciding(page, posted) as options:
        options["consents"] = list(ticks.consents) or None
        options["declarations"] = list(ticks.declarations) or None
        options["seen"] = list(ticks.seen) or None
        options["revision"] = revision
        options["is_whole"] = "later" not in posted
        if confirmed or (online_forms.has_online_forms(item) and page.channel is not VISIT_CHANNEL):
            options["confirmations"] = confirmed
        filed = await page.call(cases.submit_from_draft, draft, options=options, account=account)
    number = filed["case"]["number"]
    if filed["is_joint"]:
        return RedirectResponse(f"{page.channel.base}/joint/{number}?submitted=1", 303)
    return RedirectResponse(filed_url(page, number), 303)


def filed_url(page: Page, number: str) -> str:
    if page.channel is KIOSK_CHANNEL:
        return f"{page.channel.base}/sent/{number}"
    return f"{page.channel.base}/cases/{number}?submitted=1"


def where_to_go(page: Page, error: NotFiledHere) -> str:
    _, department, _, region_name, halls = error.args
    names = page.translate("list.comma").join(page.translate.pick(name) for name in halls) or page.translate(
        "cross-region.no-hall"
    )
    office = {"department": page.translate.word("department", department), "region": page.translate.pick(region_name)}
    return page.translate("cross-region.go-to", halls=names, **office)


async def _page(
    page: Page,
    opened: DraftContext,
    ticks: Ticks,
    *,
    status: int = 200,
    errors: list[Fault] | None = None,
    message: str = "",
    looks: int = 0,
    changed: DraftChanged | None = None,
    posted: FormData | None = None,
    other_person: Mapping[str, tuple[str, str]] | None = None,
) -> Response:
    """Respond with the last page of an application. If the filing was refused, the page shows its `errors`, and
    otherwise what is still missing in the draft. After `AnsweredTwice`, it shows what this person has typed, and beside
    it what somebody else has saved. If `posted` is given, the page also warns of implausible answers."""
    item, found, translate = opened.item, opened.found["documents"], page.translate
    at, others = split_document_errors(errors or [], item, page)
    form = opened.form_with(others) if errors else opened.form
    if isinstance(changed, AnsweredTwice):
        form = opened.form_with(opened.found["faults"], changed.typed).with_conflicts(changed.conflicts)
    elif changed is None:
        form = opened.without_early_days(form)
    if posted is not None:
        form = form.with_more_warnings(other_person or {}).with_unseen_warnings(posted)
    if opened.found.get("earlier_answers"):
        form = form.with_earlier_answers_as_warnings()
    form = for_whom.with_empty_account_warning(form)
    is_at_counter = page.channel is VISIT_CHANNEL
    earlier = (
        await earlier_files(page, {"draft": opened.draft["id"]}, found) if opened.has_documents_on_last_page else {}
    )
    documents = described(item, found, page, errors=at, earlier=earlier, answers=opened.draft["form"])
    is_at_kiosk = page.channel is KIOSK_CHANNEL
    answers = _answers(opened, form) if is_at_kiosk else {}
    before = form.answered_before() if is_at_kiosk else None
    at_fields = [(answer.address, answer.label, answer.fault) for part in answers.values() for answer in part]
    if not is_at_kiosk:
        at_fields = [(_url_of(opened, each.name), each.label, each.fault) for each in form.wrong_fields]
    forms = online_forms.describe_forms(item, found, translate, at)
    at_fields += [(f"#confirm-{online.code}", online.name, online.fault) for online in forms]
    return page.render(
        "kiosk/review.html" if is_at_kiosk else "filing/review.html",
        status=status,
        item=item,
        is_instant=opened.is_instant,
        is_other_person=bool(other_person),
        own_company=find_stated_membership(page, item, opened.draft["form"]),
        may_name_employee=may_name_employee(page, item),
        is_renewal=RENEWAL in page.request.query_params,
        begun_from=opened.found.get("begun_from"),
        draft=opened.draft,
        marks=opened.marks,
        url=opened.address,
        answers=answers,
        account_url=_find_account_url(opened) if is_at_kiosk else None,
        form=with_lists(form, item, may_import=True).without_unasked().for_browser(autocomplete_for(page)),
        step=opened.step_of(opened.check.address),
        back=opened.before(opened.check.address),
        documents=documents,
        online_forms=forms,
        document_offers=describe_offers(page, opened.found, at),
        takes_papers=opened.has_documents_on_last_page,
        documents_at=opened.check.address,
        may_attach=True,
        may_remove=True,
        lacking=_lacking(opened, at_fields, documents) + [("", error) for error in form.other_faults],
        error_text=message,
        start={"hindrances": opened.found["hindrances"]},
        existing=opened.found["existing"],
        repeats=opened.found["repeats"],
        answers_in_words=make_title_formatter(item, form.content, page),
        until_acceptance=[] if is_at_counter else brought_later(found, document_names(item, translate)),
        seen=ticks.seen if is_at_counter else None,
        costs=costs_in(opened.found, translate),
        offers=offers(item, translate, ticks.consents),
        declaring="application",
        declarable=declarable(item, found, translate, ticks.declarations),
        filer=page.signed_in.name,
        last_question=opened.question_at(before.name) if before else f"{page.channel.base}/apply",
        upload_target={"draft": opened.draft["id"]},
        next_poll=looks + 1 if looks < MAX_POLLS else None,
    )


def _url_of(opened: DraftContext, key: str) -> str:
    """Return the link to a field. A cell's field is on the page of its row."""
    anchor = f"#{html_name(key)}"
    return f"{opened.address}/questions/{row}{origin_query('check')}{anchor}" if (row := row_of(key)) else anchor


def _find_account_url(opened: DraftContext) -> str | None:
    """A kiosk skips optional questions, but a payment's account cannot be added after the approval."""
    question = for_whom_fields.ACCOUNT
    if question not in opened.item["form"]["properties"] or opened.draft["form"].get(question):
        return None
    return opened.question_at(question)


def _answers(opened: DraftContext, form: FilledForm) -> dict[str, list[Answer]]:
    """Return the answers that a kiosk shows on the last page, grouped by the titles of the question groups. Personal
    data is masked, since other people may see the screen. Each answer links to the page of its question."""
    return {
        opened.groups[number].title: [
            Answer(
                label=field.label,
                text=form.overseen(field) if field.has_answer else "",
                source=field.source,
                fault=field.fault,
                doubt=field.doubt,
                address="" if field.control == "computed" else opened.question_at(field.name),
            )
            for field in section.fields
            if field.is_asked and (field.has_answer or field.fault or field.control != "computed")
        ]
        for number, section in enumerate(form.sections, 1)
        if number in opened.groups
    }


def _lacking(
    opened: DraftContext, at_fields: list[tuple[str, str, str]], documents: list[dict[str, Any]]
) -> list[tuple[str, str]]:
    """Return everything that is wrong or missing in the application. Each entry has a message, and the URL at which
    people can correct it."""
    translate = opened.page.translate
    documents_url = "" if opened.has_documents_on_last_page else f"{opened.address}/documents"
    at_documents = [(f"{documents_url}#document-{each['code']}", each["name"], each["fault"]) for each in documents]
    return [
        (url, translate("form.fault", label=label, fault=error))
        for url, label, error in [*at_fields, *at_documents]
        if error
    ]


@router.get("/{draft:code}/submit")
@router.get(f"/{{draft:code}}/submit{TO_OFFICER}")
async def return_to_answers(page: ThisPage, draft: str) -> Response:
    """Redirect to the last page of the application. This URL is only meant for POST requests. Browsers also open it
    with GET if somebody reloads the response to a POST, or reads that page in another language."""
    return RedirectResponse(f"{draft_url(page, draft)}/check", 303)
