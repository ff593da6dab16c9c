"""The grounds of a decision in words, for the case file and the officer's page."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence

from chassis.domain.responses.case_file import CaseFile
from chassis.domain.responses.grounds import Grounds, ListRow, Person, ValueGround
from gateway.i18n import Catalogue
from gateway.web.page import Page

Row = tuple[str, str]


def describe_grounds(
    grounds: Grounds | None, decision: str, t: Catalogue, name: Callable[[Person], str], moment: Callable[[str], str]
) -> Iterator[Row]:
    """A text may have several lines."""
    if grounds is None:
        yield t("grounds.title"), t("grounds.not-recorded")
        return
    yield from describe_signatures(grounds, t, name, moment)
    checks = [
        t("archive.pair", label=t(f"grounds.check.{check['check']}"), value=t(f"grounds.outcome.{check['outcome']}"))
        for check in grounds["checks"]
    ]
    documents = [
        t("archive.pair", label=t.pick(document["name"]), value=t(f"grounds.proof.{document['proof']}"))
        for document in grounds["documents"]
    ]
    lines = {
        "grounds.checks": checks,
        "grounds.documents": documents,
        "grounds.values": [_describe_value(value, t) for value in grounds["values"]],
        "grounds.list": _describe_list(grounds["list_row"], t, name, moment),
    }
    if decision != "approved":
        lines["grounds.title"] = [t("grounds.refused")]
    if grounds["warnings"] or (decision == "approved" and not grounds["is_automatic"]):
        lines["grounds.warnings"] = _describe_warnings(grounds["warnings"], t)
    if grounds["steps_not_passed"]:
        lines["grounds.not-passed"] = [t.pick(step) for step in grounds["steps_not_passed"]]
    if grounds["steps_not_passed"] or grounds["reason"]:
        lines["grounds.reason"] = [grounds["reason"] or t("grounds.reason-internal")]
    yield from ((t(key), "\n".join(texts)) for key, texts in lines.items() if texts)


def describe_signatures(
    grounds: Grounds, t: Catalogue, name: Callable[[Person], str], moment: Callable[[str], str]
) -> Iterator[Row]:
    for signature in grounds.get("signatures", ()):
        who = name(signature["by"]) if signature["by"] else "—"
        yield t(f"grounds.signature.{signature['role']}"), f"{who} · {moment(signature['at'])}"


def describe_internal_warnings(kinds: Sequence[str], t: Catalogue) -> list[Row]:
    return (
        [(t("grounds.internal-warnings"), "\n".join(t.word("grounds.warning", kind) for kind in kinds))]
        if kinds
        else []
    )


def describe_for_staff(file: CaseFile, page: Page) -> list[Row]:
    result = file["result"]
    if result is None or "grounds" not in result:
        return []
    t = page.translate

    def name(person: Person) -> str:
        if person["account"] == page.actor.subject:
            return t("grounds.you")
        return person["name"] or t("archive.account", account=person["account"])

    def moment(iso: str) -> str:
        return t.moment(iso, page.state.zone)

    rows = describe_grounds(result["grounds"], result["decision"], t, name, moment)
    return [*rows, *describe_internal_warnings(result["internal_warnings"], t)]


def _describe_value(value: ValueGround, t: Catalogue) -> str:
    source = t(f"grounds.source.{value['source']}", document=t.pick(value["document"]))
    return t("archive.pair", label=t.pick(value["title"]), value=source)


def _describe_list(
    row: ListRow | None, t: Catalogue, name: Callable[[Person], str], moment: Callable[[str], str]
) -> list[str]:
    if row is None:
        return []
    lines = [t("archive.offer-row", title=row["title"], line=row["line"])]
    if row["approved_by"] and row["approved_at"]:
        lines.append(t("grounds.list-approved", name=name(row["approved_by"]), at=moment(row["approved_at"])))
    return lines


def _describe_warnings(kinds: Sequence[str] | None, t: Catalogue) -> list[str]:
    if kinds is None:
        return [t("grounds.warnings-unasked")]
    return [t.word("grounds.warning", kind) for kind in kinds] or [t("grounds.no-warnings")]
