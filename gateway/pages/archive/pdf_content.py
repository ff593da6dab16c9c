"""What `case_file.typ` prints. The first page says who applied, who decided and why, and what the package lacks."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import datetime
from typing import Any, Final
from zoneinfo import ZoneInfo

from chassis.domain.case_record import (
    AppliedFor,
    CaseRecord,
    Correction,
    Document,
    Erased,
    Evidence,
    Export,
    File,
    Gap,
    InternalEntry,
    InternalRecord,
    Party,
    ProposedResult,
    Result,
)
from gateway.i18n import Catalogue
from gateway.pages.archive.history_text import describe_entry
from gateway.pages.archive.wording import Wording, join_lines
from gateway.pages.cases.answer_changes import compare_answers
from gateway.pages.cases.grounds import describe_grounds, describe_internal_warnings
from gateway.pages.cases.referral_reasons import describe_reasons
from gateway.pages.forms.schema_form import FilledForm
from gateway.printing.typesetting import script_of
from gateway.questions.answer_text import in_words, mark_statement
from gateway.web.erasure_text import name_place
from onehall.contracts.questions import Form, held_licence

Row = tuple[str, str]
Table = tuple[str, Iterable[Row]]

_APPLICANT_SECTION: Final = "申请人"


def describe_pdfs(export: Export, translate: Catalogue, zone: ZoneInfo) -> dict[str, dict[str, Any]]:
    words = Wording(export["record"], export["service"], translate.reworded(export.get("collection")), zone)
    by_path = {"case.pdf": _describe_case(words)}
    if export["internal"]:
        by_path["internal/internal.pdf"] = _describe_internal(words, export["internal"])
    return by_path


def _describe_case(words: Wording) -> dict[str, Any]:
    t = words.translate
    record = words.record
    history = [(words.moment(entry["at"]), describe_entry(words, entry)) for entry in record["history"]]
    sections: dict[str, Sequence[Table]] = {
        "archive.summary": [("", _summarise(words))],
        "archive.parties": [("", _list_parties(words))],
        "archive.decision": [("", _describe_decision(words))],
        "archive.gaps": [("", _list_gaps(words, record))],
        "grounds.title": [_describe_grounds(words, result) for result in record["results"]],
        "archive.answers": _list_answers(words),
        "archive.corrections": [_describe_correction(words, correction) for correction in record["corrections"]],
        "archive.documents": [("", [_describe_document(words, document) for document in record["documents"]])],
        "archive.history": [("", history)],
        "archive.results": [(t.pick(result["name"]), _describe_result(words, result)) for result in record["results"]],
        "archive.files": [("", [_describe_file(words, file) for file in record["files"]])],
    }
    lead = t("archive.lead", at=words.moment(record["exported_at"]), zone=words.zone.key)
    return _lay_out(words, t("archive.title"), lead, sections)


def _describe_internal(words: Wording, internal: InternalRecord) -> dict[str, Any]:
    t = words.translate
    entries = [(words.moment(entry["at"]), _describe_internal_entry(words, entry)) for entry in internal["entries"]]
    names = {document["code"]: t.pick(document["name"]) for document in words.record["documents"]}
    referrals = [(t("archive.referral"), line) for line in describe_reasons(internal["referral_reasons"], names, t)]
    confirmed = internal.get("confirmed_warnings", {})
    sections: dict[str, Sequence[Table]] = {
        "archive.internal-entries": [("", [*referrals, *entries] or [(t("archive.none"), "")])],
        "grounds.title": [(number, describe_internal_warnings(kinds, t)) for number, kinds in confirmed.items()],
        "archive.files": [("", [_describe_file(words, file) for file in internal["files"]])],
        "archive.gaps": [("", _list_gaps(words, internal))],
    }
    return _lay_out(words, t("archive.internal-title"), t("archive.internal-hint"), sections)


def _lay_out(words: Wording, title: str, lead: str, sections: Mapping[str, Sequence[Table]]) -> dict[str, Any]:
    filled = []
    for key, tables in sections.items():
        with_rows = [(heading, listed) for heading, rows in tables if (listed := list(rows))]
        if with_rows:
            filled.append({"title": words.translate(key), "tables": with_rows})
    day = datetime.fromisoformat(words.record["exported_at"]).astimezone(words.zone)
    return script_of(words.translate) | {
        "title": title,
        "number": words.record["number"],
        "lead": lead,
        "day": {"year": day.year, "month": day.month, "day": day.day},
        "sections": filled,
    }


def _summarise(words: Wording) -> Iterator[Row]:
    t = words.translate
    record = words.record
    service = record["service"]
    yield t("archive.number"), record["number"]
    if record["joint_number"]:
        yield t("archive.joint"), t("archive.part-of", number=record["joint_number"])
    for reference in record["references"]:
        yield t("archive.reference"), f"{reference['reference']} · {t.word('department', reference['owner'])}"
    version = t("archive.version", code=service["official_code"] or service["code"], version=service["version"])
    yield t("archive.service"), join_lines(t.pick(service["name"]), version)
    if licence := record["licence"]:
        held = t("archive.paper-licence") if licence["held"] == held_licence.PAPER else licence["held"]
        effect = words.pair(t.word("result-effect", licence["effect"]), t.pick(licence["name"]))
        yield t("archive.applied-for"), join_lines(effect, held)
    yield t("archive.authority"), words.office(record["authority"])
    if record["successor"]:
        yield t("archive.predecessor"), words.office(record["department"])
        yield t("archive.successor"), words.office(record["successor"])
    yield t("archive.submitted-at"), f"{words.moment(record['submitted_at'])} · {t.word('channel', record['channel'])}"
    yield t("archive.ended-at"), words.moment(record["ended_at"])
    if record["papers"]:
        yield t("archive.papers"), t.word("papers", record["papers"])
    yield t("archive.retention"), t.word("retention", record["retention"] or "unset")
    yield t("archive.gap-count"), str(len(_list_gaps(words, record)))


def _list_parties(words: Wording) -> Iterator[Row]:
    t = words.translate
    for party in words.record["parties"]:
        yield t(f"archive.role-{party['role']}"), join_lines(*_describe_party(words, party))
    if applied_for := words.record.get("for_whom"):
        yield from _describe_for_whom(t, applied_for)
    if words.record["route"]:
        yield t("archive.route"), t(f"archive.route-{words.record['route']}")
    if differing := [key for key, outcome in words.record["comparisons"].items() if outcome == "differs"]:
        yield t("archive.remark"), t("filed-by.differs", questions=t("list.comma").join(map(words.question, differing)))


def _describe_for_whom(t: Catalogue, applied_for: AppliedFor) -> Iterator[Row]:
    if relation := applied_for["relation"]:
        person = applied_for["person"]
        named = (person["name"], person["id_number"]) if person else ()
        yield t("for-whom.label"), join_lines(t.word("for-whom.relation", relation), *named)
    if person := applied_for["named_by_officer"]:
        yield t("archive.named-by-officer"), join_lines(person["name"], person["id_number"])
    if account := applied_for["account"]:
        yield t("for-whom.payment"), join_lines(account["holder"], account["number"], account["bank"])


def _describe_party(words: Wording, party: Party) -> Iterator[str]:
    t = words.translate
    yield " · ".join(filter(None, [party["name"] or t("filed-by.not-recorded"), party["credit_code"]]))
    if party["current_name"] and party["current_name"] != party["name"]:
        yield words.pair(t("archive.current-name"), party["current_name"])
    if party["kind"] == "company" and party["verified_by"] == "registry":
        yield words.pair(t("archive.identity-verified"), t("archive.company-register"))
    elif party["verified_by"]:
        yield words.pair(t("archive.identity-verified"), t.word("raised-by", party["verified_by"]))
    elif party["name"]:
        yield t(f"archive.identity-{party['identity']}")


def _describe_decision(words: Wording) -> Iterator[Row]:
    t = words.translate
    record = words.record
    decision = record["decision"]
    yield t("archive.outcome"), t.office_word("status", record["outcome"])
    yield t("archive.decided-by"), words.actor(decision)
    if decision["is_automatic"]:
        yield t("archive.reason"), t("archive.automatic-reason")
    elif record["outcome"] == "lapsed":
        yield t("archive.reason"), t("event.case.lapsed")
    else:
        yield t("archive.reason"), decision["note"] or t("archive.no-reason")
    if offer := record["offer"]:
        yield t("archive.offer"), t("archive.offer-row", title=offer["title"], line=offer["line"])
    if basis := t.pick(words.service.get("legal_basis")):
        yield t("archive.legal-basis"), basis
    if record["declaration_check"]:
        yield t("archive.declaration-check"), t(f"archive.check-{record['declaration_check']}")
    if any(entry["event"] == "case.reopened" for entry in record["history"]):
        yield t("archive.remark"), t("archive.reopened")
    if record["results"] and record["results"][-1]["status"] != "valid":
        yield t("archive.status"), _describe_status(words, record["results"][-1])
    for entry in record["history"]:
        if entry["event"] == "case.result-revoked" and entry["sequence"] > decision["sequence"]:
            yield t("archive.revoked-by"), join_lines(words.actor(entry), words.person(entry["asked_by"]))
            yield t("archive.revocation-reason"), entry["note"] or t("archive.no-reason")


def _describe_grounds(words: Wording, result: Result) -> Table:
    """A case that was reopened has several decisions."""
    t = words.translate
    title = ""
    if len(words.record["results"]) > 1:
        title = f"{result['number']} · {t.office_word('status', result['decision'])} · {t.day(result['issued_on'])}"
    return title, describe_grounds(result.get("grounds"), result["decision"], t, words.person, words.moment)


def _list_answers(words: Wording) -> Sequence[Table]:
    """In a form for both people and companies, a company's member answers the section "applicant" about themselves."""
    t = words.translate
    titles = {}
    if words.record["parties"][0]["kind"] == "company":
        for section in words.service.get("layout", ()):
            facts = {words.service["form"]["properties"].get(name, {}).get("x-known") for name in section["fields"]}
            is_personal = "name" in facts and "company-name" not in facts
            if is_personal and section["title"].get("zh-Hans") == _APPLICANT_SECTION:
                titles[t.pick(section["title"])] = t("archive.role-agent")
    return [(titles.get(title, title), rows) for title, rows in words.final_form.shown(masked=False)]


def _list_gaps(words: Wording, record: CaseRecord | InternalRecord) -> list[Row]:
    gaps = [_describe_gap(words, gap, record["files"]) for gap in record["gaps"]]
    return gaps + [_describe_erasure(words, erased) for erased in record.get("erasures", ())]


def _describe_erasure(words: Wording, erased: Erased) -> Row:
    t = words.translate
    return join_lines(name_place(erased["place"], t), words.moment(erased["place"]["at"])), join_lines(
        t("archive.erased", at=words.moment(erased["at"])),
        t("erasure.because", reason=t(f"erasure.reason-{erased['reason']}")),
        t("erasure.asked-by", name=words.person(erased["asked_by"])),
        t("erasure.confirmed-by", name=words.person(erased["confirmed_by"])),
    )


def _describe_gap(words: Wording, gap: Gap, files: Sequence[File]) -> Row:
    about = gap["about"] or ""
    names = [file["name"] for file in files if file["path"] == about]
    if re.match(r"\d{4}-\d\d-\d\dT\d\d:", about):
        about = words.moment(about)
    return words.document(about) or "—", join_lines(*names, words.translate(f"archive.gap-{gap['kind']}"))


def _describe_correction(words: Wording, correction: Correction) -> Table:
    t = words.translate
    who = [words.actor(entry) for entry in words.record["history"] if entry["sequence"] == correction["sequence"]]
    title = " · ".join([words.moment(correction["at"]), t.office_word("event", correction["event"]), *who])
    if correction["before"] is None or correction["after"] is None:
        labels = [words.question(key) for key in correction["changed"] or ()]
        return title, [(label, t("archive.gap-answers-not-kept")) for label in labels or ["—"]]
    rows = []
    for answer in compare_answers(words.fill(correction["before"]), words.fill(correction["after"]), correction):
        lines = [
            words.pair(t("archive.before"), answer.before or t("archive.empty")),
            words.pair(t("archive.after"), answer.after or t("archive.empty")),
        ]
        if answer.is_unrequested:
            lines.append(t("archive.unrequested"))
        rows.append((answer.label, join_lines(*lines)))
    return title, rows


def _describe_document(words: Wording, document: Document) -> Row:
    t = words.translate
    files = [
        file for file in words.record["files"] if file["belongs_to"] == document["code"] and file["origin"] != "step"
    ]
    lines = [words.pair(_describe_origin(words, file), file["path"]) for file in files]
    if "original-seen" in document["origins"]:
        lines.append(t("archive.original-seen"))
    if "waived" in document["origins"]:
        lines.append(t("archive.waived"))
    if "stated-absent" in document["origins"]:
        lines.append(words.pair(t("archive.stated-absent"), document["absence_reason"] or t("archive.gap-key-lost")))
    if declaration := document["declaration"]:
        lines.append(t("archive.declared", at=words.moment(declaration["at"]), text=t.pick(declaration["text"])))
        if declaration["is_demanded"]:
            lines.append(t("archive.demanded"))
    for given in document.get("confirmations", ()):
        who = t(f"online-form.by-{given['capacity']}", name=given["name"] or "—", at=words.moment(given["at"]))
        lines.append(words.pair(who, t.pick(given["statement"])))
        if not given["is_current"]:
            lines.append(t("online-form.outdated"))
    if document["evidence"]:
        lines += _describe_evidence(words, document["evidence"])
    erasures = [
        erased for erased in words.record.get("erasures", ()) if erased["place"].get("document") == document["code"]
    ]
    for erased in erasures:
        handed_in = words.moment(erased["place"]["at"])
        lines.append(t("archive.erased-file", handed_in=handed_in, at=words.moment(erased["at"])))
    if not lines:
        lines.append(t("archive.required-lacking" if document["is_required"] else "archive.optional-lacking"))
    elif document["is_required"] and not erasures and _is_outdated(document, files):
        lines.insert(0, t("archive.required-again"))
    return t.pick(document["name"]), join_lines(*lines)


def _is_outdated(document: Document, files: list[File]) -> bool:
    """Return whether corrections have ended all that was handed in or confirmed."""
    if set(document["origins"]) - {"file"} or document["declaration"] or document["evidence"]:
        return False
    is_confirmed = any(given["is_current"] for given in document.get("confirmations", ()))
    return not is_confirmed and all(file["is_removed"] for file in files)


def _describe_evidence(words: Wording, evidence: Evidence) -> Iterator[str]:
    t = words.translate
    source = t.pick(evidence["source_name"]) or t.word("department", evidence["source"])
    yield words.pair(
        t("archive.from-certificate" if evidence["origin"] == "certificate" else "archive.fetched"), source
    )
    if evidence["consented_at"]:
        yield words.pair(t("archive.consented-at"), words.moment(evidence["consented_at"]))
    for label, value in in_words(evidence["fields"], t):
        yield words.pair(label, value)
    if evidence["valid_until"]:
        yield words.pair(t("archive.valid-until"), t.day(evidence["valid_until"]))
    if evidence["explanation"]:
        yield words.pair(t("archive.explanation"), evidence["explanation"])


def _describe_result(words: Wording, result: Result) -> Iterator[Row]:
    t = words.translate
    yield t("result.number"), result["number"]
    yield t("archive.issued"), f"{t.day(result['issued_on'])} {t.pick(result['issuer'])}"
    yield t("archive.status"), _describe_status(words, result)
    if result["ends"]:
        yield t("archive.ends"), join_lines(*result["ends"])
    yield from _describe_values(words, result)
    for download in result["downloads"]:
        yield t("archive.downloaded"), f"{words.moment(download['at'])} · {t.word('actor', download['role'])}"


def _describe_values(words: Wording, result: Result | ProposedResult) -> Iterator[Row]:
    t = words.translate
    if result["valid_from"]:
        yield t("archive.valid-from"), t.day(result["valid_from"])
    if result["valid_until"]:
        yield t("archive.valid-until"), t.day(result["valid_until"])
    yield from in_words(result["fields"], t)
    for table in result["annex"]:
        for index, row in enumerate(table["rows"], 1):
            yield (
                mark_statement(f"{t.pick(table['title'])} {index}", table, t),
                join_lines(*(words.pair(*cell) for cell in in_words(row, t))),
            )


def _describe_status(words: Wording, result: Result) -> str:
    t = words.translate
    parts = [t.word("result-status", result["status"])]
    if result["ended_at"]:
        parts.append(words.moment(result["ended_at"]))
    if result["end_reason"]:
        parts.append(t.word("revocation", result["end_reason"]))
    return join_lines(" · ".join(parts), result["ended_by"] and words.pair(t("archive.ended-by"), result["ended_by"]))


def _describe_origin(words: Wording, file: File) -> str:
    t = words.translate
    parts = [t(f"archive.origin-{file['origin']}")]
    if file["origin"] in ("uploaded", "reused") and _is_after_request(words, file):
        parts.append(t("archive.after-request"))
    if file["is_removed"]:
        parts.append(t("archive.removed"))
    if not file["is_included"]:
        parts.append(t("archive.not-included"))
    return " · ".join(parts)


def _is_after_request(words: Wording, file: File) -> bool:
    return any(
        datetime.fromisoformat(entry["at"]) < datetime.fromisoformat(file["at"])
        for entry in words.record["history"]
        if entry["event"] in ("case.correction-requested", "case.provisionally-accepted")
    )


def _describe_file(words: Wording, file: File) -> Row:
    subject = None
    if file["origin"] == "step":
        subject = words.step(file["belongs_to"])
    elif file["origin"] != "answer":
        subject = words.document(file["belongs_to"])
    origin = f"{_describe_origin(words, file)} · {words.moment(file['at'])}"
    return file["path"], join_lines(subject, file["name"], origin)


def _describe_internal_entry(words: Wording, entry: InternalEntry) -> str:
    t = words.translate
    lines = [" · ".join(filter(None, [t(f"archive.kind-{entry['kind']}"), words.person(entry["by"])]))]
    if entry["kind"] == "step-record":
        step = next(step for step in words.service["steps"] if step["code"] == entry["about"])
        item = {"form": step["form"], "layout": [{"fields": list(Form.of({"form": step["form"]}).questions)}]}
        form = FilledForm.filled(item, entry["answers"] or {}, t)
        lines.append(t.pick(step["name"]))
        lines += [words.pair(field.label, form.answer(field, masked=False)) for field in form.answered]
    elif entry["kind"] in ("opinion-request", "opinion"):
        lines.append(t.word("department", entry["about"]))
    elif entry["kind"] == "proposal":
        lines.append(t(f"work.proposed-{entry['about']}"))
    elif entry["kind"] == "proposal-void":
        lines.append(t(f"proposal-cause.{entry['about']}"))
    if result := entry.get("result"):
        lines.append(t.pick(result["name"]))
        lines += [words.pair(*row) for row in _describe_values(words, result)]
    return join_lines(*lines, entry["text"])
