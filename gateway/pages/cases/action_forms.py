"""The forms for the actions of staff on the page of a case, each with its fields."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Final

from starlette.datastructures import FormData

from chassis.domain.responses.case_file import CaseFile
from chassis.domain.responses.cases import HistoryEntry
from gateway.i18n import Catalogue
from gateway.pages.cases import approval_fields, certificate_conflict
from gateway.pages.documents.attachments import HANDED_IN
from gateway.pages.documents.evidence import fetched
from gateway.pages.documents.missing_certificate_photo import WITH_PHOTO
from gateway.pages.forms.repeating_groups import group_of
from gateway.web.page import text_in
from onehall.contracts.correction_reasons import OTHER, with_reason
from onehall.contracts.questions import Form, conditional_documents

ACCEPTING: Final = ("accept", "accept_provisionally", "accept_and_approve")
REASON: Final = "reason."
"""The prefix of the names of fields that say why a document is asked for again. Its code follows."""

ASKS_SEEN: Final = "_asks_seen"
"""The name of a hidden field in forms that show missing documents. If a form has this field, `cases` can ask whether
staff have seen the originals. Without it, `cases` does not ask."""

PLAIN: Final = (
    "accept",
    "approve",
    "resume",
    "claim",
    "release",
    "hand_back",
    "receive_papers",
    "announce_collection",
)
"""The actions for which the page has no field except a note."""

WITH_FIELDS: Final = (
    *("accept_provisionally", "finish_step", "return_to_step", "suspend", "deliver", "assign", "delegate"),
    *("transfer", "pass_on", "return_papers", "take_back"),
)
_MISSING: Final = ("request_correction", "accept_provisionally")
_THINGS: Final = {"document": "missing", "field": "missing_field", "text": "missing_text"}
"""The kinds of things that may be missing, each with the name of its checkboxes on the page. A thing is a document, a
field of the form, or something that staff have described in words."""
_APPROVING: Final = ("approve", "accept_and_approve")
_REQUEST_EVENTS: Final = ("case.correction-requested", "case.provisionally-accepted")
_ANSWER_EVENTS: Final = ("case.corrected", "case.supplied")
_ONE: Final = {
    "suspend": "reason",
    "deliver": "way",
    "assign": "to",
    "delegate": "to",
    "finish_step": "to",
    "return_to_step": "to",
    "transfer": "to",
}


@dataclass(frozen=True, slots=True)
class Choice:
    """A checkbox or radio button. If it is chosen, the form posts `value` under the name `name`."""

    name: str
    value: str
    label: str
    is_chosen: bool
    reason: str = ""
    """Why staff ask for this document again, if they have chosen a reason."""


@dataclass(frozen=True, slots=True)
class ActionForm:
    """The fields that belong to one action of staff: checkboxes (`things`), radio buttons (`answers`) and text fields
    (`typed`).

    All actions of the page are in one HTML form, so that nothing that was typed is lost. So that their fields differ,
    the name of each begins with its action (`_field`).
    """

    name: str
    things: list[Choice]
    answers: list[Choice]
    has_day: bool
    typed: dict[str, str]
    is_open: bool


@dataclass(frozen=True, slots=True)
class Correction:
    """The fields with which staff request a correction. There are checkboxes for documents and for answers in the form,
    both by their codes, and for things that staff described in words in an earlier request. `until` is the date by
    which the applicant has to answer."""

    documents: Mapping[str, Choice]
    fields: Mapping[str, Choice]
    texts: Sequence[Choice]
    until: str


def correction_of(file: CaseFile, translate: Catalogue, posted: FormData) -> Correction | None:
    """Return the fields for requesting a correction, or `None` if no correction can be requested. At first, the missing
    documents are ticked, and the answers that the certificate needs. If the page is shown again, it keeps what staff
    have ticked."""
    name = "request_correction"
    if name not in file["actions"]:
        return None
    things = _things(name, file["choices"].get(name, []), file, translate)
    if "again" not in file:
        answers = Form.of(file["item"]).walk(file["case"].get("form") or {})
        things += [
            ("missing_field", each.key, translate.pick(each.title)) for each in answers if not each.question.computed
        ]
    ticked = None
    if "_version" not in posted:
        ticked = {_THINGS["document"]: _missing_now(file), _THINGS["field"]: set(file.get("unanswered", ()))}
    boxes: dict[str, dict[str, Choice]] = {field: {} for field in _THINGS.values()}
    for field, value, label in things:
        is_ticked = value in (_ticked(posted, name, field) if ticked is None else ticked.get(field, ()))
        reason = text_in(posted, f"{REASON}{value}") if field == _THINGS["document"] else ""
        boxes[field][value] = Choice(_field(name, field), value, label, is_ticked, reason)
    texts = tuple(boxes[_THINGS["text"]].values())
    return Correction(boxes[_THINGS["document"]], boxes[_THINGS["field"]], texts, _typed(posted, name, "until"))


def _missing_now(file: CaseFile) -> set[str]:
    """Return the codes of the documents that are missing now. They were never handed in, or staff have requested them
    and they have not arrived."""
    if "again" in file:
        return {each["document"] for each in file["again"] if each.get("document") and not each["has_come"]}
    return {*file["documents"]["missing"], *file["documents"]["may_follow"]}


def is_unsent(file: CaseFile) -> bool:
    """Return whether the applicant has uploaded files for an answer that they have not submitted yet."""
    files = (each for document in file["documents"]["asked"] for each in document["files"])
    return any(each["status"] in HANDED_IN and not each.get("is_submitted", True) for each in files)


def answered_of(file: CaseFile, translate: Catalogue) -> dict[str, Any] | None:
    """Return the latest request of staff for missing things if the applicant has answered it. Return `None` if they
    have not, or if the case was decided since."""
    answers = [entry for entry in file["history"] if entry["event"] in _ANSWER_EVENTS]
    request = _last_request(file)
    if not answers or not request or answers[-1]["sequence"] < request["sequence"] or file["case"]["decision"]:
        return None
    named = []
    for thing in _things_in(request):
        text = _thing(thing, file["item"], translate)
        if "field" in thing and _is_as_before(file, thing["field"], request["sequence"]):
            text = translate("staff-case.as-before", question=text)
        named.append(text)
    return {"at": request["at"], "things": named, "note": request.get("note"), "reply": answers[-1]["note"]}


def _is_as_before(file: CaseFile, key: str, since: int) -> bool:
    """Return whether an answer, with its rows, is known to be what it was at this entry of the history."""
    if "answer_changes" not in file:
        return False
    for change in file["answer_changes"]:
        if (change["sequence"] or 0) < since:
            continue
        if change["changed"] is None or any(key in (name, group_of(name)) for name in change["changed"]):
            return False
    return True


def forms_of(file: CaseFile, translate: Catalogue, posted: FormData) -> list[ActionForm]:
    """Return the fields of all possible actions that need more than a note. If the page is shown again, they contain
    what was `posted`."""
    return [_form(name, file, translate, posted) for name in WITH_FIELDS if name in file["actions"]]


def details_in(posted: FormData, action: str) -> dict[str, Any] | None:
    """Return what was posted for the action, without the note, as `cases` takes it. `cases` checks the values. Return
    `None` if there is nothing."""
    details: dict[str, Any] = {}
    if action in _MISSING:
        named = [
            {kind: each} | _reason_in(posted, action, kind, each)
            for kind, field in _THINGS.items()
            for each in _ticked(posted, action, field)
        ]
        details = {"missing": named, "until": _typed(posted, action, "until")[:20]}
    elif action == "pass_on":
        form = _typed(posted, action, "paper_form")[:20] or "original"
        details = {"papers": [{"document": code, "form": form} for code in _ticked(posted, action, "missing")]}
    elif action == "transfer":
        department, _, region = _typed(posted, action, "choice")[:64].partition(" ")
        details = {"to": department, "region": region}
    elif action in _ONE:
        details = {_ONE[action]: _typed(posted, action, "choice")[:64]}
        if action == "deliver" and details["way"] == "post":
            details["tracking"] = _typed(posted, action, "tracking")
    payload = {name: value for name, value in details.items() if value}
    if action in ACCEPTING and ASKS_SEEN in posted:
        # send an empty list, too: it says that staff have looked at the documents
        payload["seen"] = seen_in(posted)
    if action in _APPROVING:
        payload |= _of_certificate(posted)
    return payload or None


def without_request_for(posted: FormData, document: str) -> FormData:
    """Return the posted form without the tick that requests this document, because a file was just added to it."""
    checkbox = (_THINGS["document"], document)
    return FormData([pair for pair in posted.multi_items() if pair != checkbox])


def _reason_in(posted: FormData, action: str, kind: str, code: str) -> dict[str, str]:
    """Return the reason that staff have chosen for requesting a document again, if any."""
    has_reason = action == "request_correction" and kind == "document"
    reason = text_in(posted, f"{REASON}{code}")[:64] if has_reason else ""
    return {"reason": reason} if reason else {}


def _of_certificate(posted: FormData) -> dict[str, Any]:
    choice, granted = certificate_conflict.choice_in(posted), approval_fields.granted_in(posted)
    return (
        ({"with_photo": True} if WITH_PHOTO in posted else {})
        | ({certificate_conflict.FIELD: choice} if choice else {})
        # send an empty one, too: it says that the page asks for all that the result needs
        | ({"granted": granted} if granted is not None else {})
    )


def seen_in(posted: FormData) -> list[str]:
    """Return the codes of the documents for which staff have ticked that they have them on paper, or have seen the
    original."""
    return [str(code)[:64] for code in posted.getlist("seen")][:50]


def _field(action: str, name: str) -> str:
    return name if action == "request_correction" else f"{action}.{name}"


def _read_as(posted: FormData, action: str, name: str) -> str:
    """Return the name that a field has in this posted form. It usually begins with the action. In an open page of
    release 0.2 or older, it does not."""
    is_named_so = any(each.startswith(f"{action}.") for each in posted)
    return f"{action}.{name}" if is_named_so else name


def _typed(posted: FormData, action: str, name: str) -> str:
    return text_in(posted, _read_as(posted, action, name))


def _ticked(posted: FormData, action: str, name: str) -> list[str]:
    found = posted.getlist(_read_as(posted, action, name))
    return [str(each).replace("\r\n", "\n")[:500] for each in found][:50]


def documents_of(file: CaseFile, translate: Catalogue) -> list[tuple[str, str]]:
    """Return the code and name of each document that applicants can hand in for this case."""
    listed = (each for each in file["item"].get("documents", ()) if each["source"] == "applicant")
    return [(each["code"], translate.pick(each["name"])) for each in listed]


def missing_of(file: CaseFile, translate: Catalogue) -> list[str]:
    """Return what the applicant has to bring, in words, according to the latest request of staff. Return an empty list
    if they have to bring nothing."""
    return [_thing(each, file["item"], translate) for each in _missing(file)]


def differing_of(file: CaseFile, translate: Catalogue) -> list[str]:
    """Return the questions in the form whose answers differ from what the applicant's account has confirmed. Only staff
    see them."""
    properties = file["item"].get("form", {}).get("properties", {})
    return [
        translate.pick(properties[name]["x-title"])
        for name in file.get("differs_from_account", ())
        if name in properties
    ]


def requested_documents(file: CaseFile) -> list[str]:
    """Return the codes of the documents that the applicant has to bring according to the latest request of staff."""
    return [each["document"] for each in _missing(file) if "document" in each]


def requested_fields(file: CaseFile) -> list[str]:
    """Return the key of the question or cell for each line of `missing_of`. It is empty in other lines."""
    return [each.get("field", "") for each in _missing(file)]


def _missing(file: CaseFile) -> list[dict[str, Any]]:
    if file["case"]["answer_by"] is None:
        return []
    return _things_in(_last_request(file))


def _things_in(entry: HistoryEntry | None) -> list[dict[str, Any]]:
    """Return the things that an entry of the history asks for, each with the reason that staff have chosen."""
    details = (entry.get("details") if entry else None) or {}
    reasons, labels = details.get("reasons", {}), details.get("labels", {})
    return [
        each
        | {
            "reason": reasons.get(each.get("document"), ""),
            "label": labels.get(each.get("document") or each.get("field")),
        }
        for each in details.get("missing", [])
    ]


def request_note(file: CaseFile) -> str | None:
    """Return the note that staff have written to the applicant with their latest request for missing things."""
    request = _last_request(file)
    note = request.get("note") if request else None
    # a request that was imported has the same words in its list
    return None if any(each.get("text") == note for each in _things_in(request)) else note


def _last_request(file: CaseFile) -> HistoryEntry | None:
    return next((entry for entry in reversed(file["history"]) if entry["event"] in _REQUEST_EVENTS), None)


def _form(name: str, file: CaseFile, translate: Catalogue, posted: FormData) -> ActionForm:
    given = file["choices"].get(name, [])
    things = _things(name, given, file, translate)
    answers = [] if name in (*_MISSING, "pass_on") else _answers(name, given, file["item"], translate)
    chosen = _typed(posted, name, "choice")
    missing = _missing_now(file) if name == "accept_provisionally" and "_version" not in posted else ()
    return ActionForm(
        name=name,
        things=[
            Choice(_field(name, field), value, label, value in (*missing, *_ticked(posted, name, field)))
            for field, value, label in things
        ],
        answers=[Choice(_field(name, "choice"), value, label, value == chosen) for value, label in answers],
        has_day=name in _MISSING,
        typed={field: _typed(posted, name, field) for field in ("until", "tracking", "paper_form")},
        is_open=text_in(posted, "action") == name,
    )


def _things(name: str, given: list[Any], file: CaseFile, translate: Catalogue) -> list[tuple[str, str, str]]:
    """Return the checkboxes of an action. Each is a tuple: the name of its field, its value, and its label."""
    if name not in (*_MISSING, "pass_on"):
        return []
    names = {each["code"]: translate.pick(each["name"]) for each in conditional_documents.all_documents(file["item"])}
    if name == "pass_on":
        return [("missing", code, names.get(code, code)) for code in given]
    if name == "request_correction" and "again" in file:
        return [_thing_again(each, file["item"], translate) for each in file["again"]]
    names |= {code: translate("declaration.named", document=names[code]) for code in _declared(file)}
    # leave out documents that the platform is getting or has got from their issuers
    chosen = {
        found["document"] for found in file["evidence"] if "choices" in found and found["origin"] == "certificate"
    }
    return [("missing", code, names.get(code, code)) for code in given if code not in fetched(file) - chosen]


def _thing_again(named: dict[str, Any], item: dict[str, Any], translate: Catalogue) -> tuple[str, str, str]:
    """Return the checkbox with which staff can request something again that they have requested before. The label
    leaves out the comment that they wrote then."""
    kind = next(kind for kind in _THINGS if named.get(kind))
    label = _thing({kind: named[kind]}, item, translate)
    return _THINGS[kind], named[kind], translate("work.has-come", name=label) if named["has_come"] else label


def _declared(file: CaseFile) -> list[str]:
    """Return the codes of the documents that the applicant has replaced by a declaration."""
    declared = file["documents"]["declared"]
    return [each["document"] for each in declared if not (each["is_demanded"] or each["is_handed_in"])]


def _answers(name: str, given: list[Any], item: dict[str, Any], translate: Catalogue) -> list[tuple[str, str]]:
    if name == "assign":
        return [(each["subject"], _colleague(each, translate)) for each in given]
    if name == "transfer":
        return [(f"{each['department']} {each['region']}", _office(each, translate)) for each in given]
    if name in ("finish_step", "return_to_step"):
        steps = {step["code"]: translate.pick(step["name"]) for step in item.get("steps", ())}
        return [(code, steps.get(code, code)) for code in given]
    family = {"suspend": "suspension", "deliver": "delivered-by", "delegate": "department"}.get(name)
    return [(code, translate.word(family, code)) for code in given] if family else []


def _colleague(officer: dict[str, str], translate: Catalogue) -> str:
    is_unnamed = officer["name"] == officer["subject"]
    return translate("work.unnamed", account=officer["subject"][:8]) if is_unnamed else officer["name"]


def _office(office: dict[str, Any], translate: Catalogue) -> str:
    return f"{translate.word('department', office['department'])}, {translate.pick(office['region_name'])}"


def cross_region_of(file: CaseFile, translate: Catalogue) -> dict[str, Any] | None:
    """Return data about a case that was filed at another hall: where its papers are, and who has passed them on to
    whom, in words."""
    found = file["crossing"]
    if found is None:
        return None
    names = {each["code"]: translate.pick(each["name"]) for each in file["item"].get("documents", ())}
    hall = found["filed_hall"]
    where = {
        "department": translate.word("department", found["department"]),
        "region": translate.pick(found["region_name"]),
    }
    return {
        "filed": translate("cross-region.filed-here-decided-there", hall=_party_name(hall, translate), **where)
        if hall
        else "",
        "papers": found["papers"],
        "trail": [
            entry
            | {
                "hands": translate(
                    "cross-region.from-to",
                    giver=_party_name(entry["giver"], translate),
                    taker=_party_name(entry["taker"], translate),
                ),
                "papers": [_paper(each, names, translate) for each in entry["papers"]],
                "checks": checks_in_words(entry.get("checks", []), translate),
            }
            for entry in found["trail"]
        ],
    }


def checks_in_words(checks: list[str], translate: Catalogue) -> str:
    """Return a sentence that says how the counter checked who the applicant is. It is empty for a case that was not
    filed at a counter."""
    names = translate("list.comma").join(translate.word("check", each) for each in checks)
    return translate("cross-region.checks", checks=names) if checks else ""


def _party_name(party: dict[str, Any], translate: Catalogue) -> str:
    if party["code"] == "applicant":
        return translate.word("actor", "citizen")
    return translate.pick(party["name"]) if party["name"] else translate.word("department", party["code"])


def _paper(paper: dict[str, Any], names: dict[str, str], translate: Catalogue) -> str:
    name, form = names.get(paper["document"], paper["document"]), translate.word("paper-form", paper["form"])
    copies = translate("cross-region.copies", copies=paper["copies"]) if paper["copies"] > 1 else ""
    return f"{name} ({form}) {copies}".rstrip()


def _thing(missing: dict[str, Any], item: dict[str, Any], translate: Catalogue) -> str:
    names = {each["code"]: translate.pick(each["name"]) for each in item.get("documents", ())}
    fields = item.get("form", {}).get("properties", {})
    field = missing.get("field", "")
    named = names.get(missing.get("document", "")) or (
        translate.pick(fields[field]["x-title"]) if field in fields else ""
    )
    named = translate.pick(missing.get("label")) or named
    if named and missing.get("reason") not in (None, "", OTHER):
        # the officer's own words are on this page, too, so "something else" needs no mention
        named = with_reason({translate.language: named}, missing["reason"])[translate.language]
    return " — ".join(part for part in (named, missing.get("text", "")) if part)
