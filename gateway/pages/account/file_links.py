"""Links to a person's files, for their data export and for the page "My files".

The export links files and does not contain them, because downloading a result can count as its delivery.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Final, Literal

from chassis.domain.responses.own_downloads import OwnDownloads
from gateway.i18n import Catalogue

Part = Literal["cases", "drafts", "proofs", "written_messages", "external_cases"]
"""The parts of the export that have files."""
Exported = Mapping[str, Any]


@dataclass(frozen=True, slots=True)
class FileLink:
    name: str
    path: str
    about: str = ""


@dataclass(frozen=True, slots=True)
class FileGroup:
    """The files of one case, draft, proof or message."""

    title: str
    number: str
    links: list[FileLink]


def group_files(part: Part, items: Sequence[Exported], translate: Catalogue) -> list[FileGroup]:
    groups = [_GROUPERS[part](item, translate) for item in items]
    return [group for group in groups if group.links]


def list_urls(export: Exported, translate: Catalogue, base_url: str) -> list[dict[str, str]]:
    urls = []
    for part in _GROUPERS:
        listed = export[part]
        if listed is None:
            continue
        items = listed if part == "drafts" else listed["items"]
        for group in group_files(part, items, translate):
            owner = f"{group.title} {group.number}".strip()
            urls += [{"belongs_to": owner, "name": link.name, "url": base_url + link.path} for link in group.links]
    return urls


def _group_case(case: Exported, translate: Catalogue) -> FileGroup:
    path = f"/cases/{case['number']}"
    links = [*_link_downloads(path, case["downloads"], translate), *_link_rating_pictures(case, translate)]
    return FileGroup(translate.pick(case["item_name"]), case["number"], links)


def _group_external_case(case: Exported, translate: Catalogue) -> FileGroup:
    return FileGroup(translate.pick(case["item_name"]), case["number"], _link_rating_pictures(case, translate))


def _link_rating_pictures(case: Exported, translate: Catalogue) -> list[FileLink]:
    links = []
    if rated := case["rating"]:
        for rating in (rated, *rated.get("encounters", ())):
            if rating.get("pictures"):
                links += _link_pictures(rating["id"], rating["pictures"], translate, translate("own-files.of-rating"))
    return links


def _link_downloads(path: str, downloads: OwnDownloads, translate: Catalogue) -> Iterator[FileLink]:
    if result := downloads["result"]:
        # Its page has each language, the sealed file and the office's own file, or says why they are gone.
        about = translate("own-files.result", day=translate.day(result["issued_on"]))
        yield FileLink(translate.pick(result["name"]), f"{path}/result", about)
    for notice in downloads["notices"]:
        title = translate(f"case-notice.title.{notice['kind']}")
        if notice["withdrawn_on"]:
            title = translate("case-notice.title-withdrawn", title=title)
        name = translate("case-notice.link", title=title)
        yield FileLink(name, f"{path}/notices/{notice['sequence']}", translate.day(notice["issued_on"]))
    for form in downloads["forms"]:
        name = translate("case-notice.link", title=translate.pick(form["name"]))
        yield FileLink(name, f"{path}/forms/{form['document']}/print")
    for upload in downloads["uploads"]:
        yield _link_upload(upload, translate)


def _group_draft(draft: Exported, translate: Catalogue) -> FileGroup:
    links = [_link_upload(file, translate) for file in draft["files"] if file["status"] == "clean"]
    return FileGroup(translate.pick(draft["item_name"]), "", links)


def _group_proof(proof: Exported, translate: Catalogue) -> FileGroup:
    title = translate.pick(proof["name"])
    links = []
    # A proof whose key is lost has no code.
    if proof["status"] == "valid" and "code" in proof:
        name = translate("case-notice.link", title=title)
        links.append(FileLink(name, f"/proofs/{proof['id']}/document", translate.day(proof["issued_on"])))
    return FileGroup(title, proof["number"], links)


def _group_message(message: Exported, translate: Catalogue) -> FileGroup:
    pictures = [picture for entry in message["history"] for picture in entry["pictures"]]
    links = _link_pictures(message["id"], pictures, translate)
    return FileGroup(translate.word("message-kind", message["kind"]), message["id"], links)


def _link_upload(file: Exported, translate: Catalogue) -> FileLink:
    name = file["name"] or translate("document.name-lost")
    return FileLink(name, f"/documents/{file['id']}", translate.pick(file.get("document_name") or {}))


def _link_pictures(owner: str, pictures: Sequence[str], translate: Catalogue, about: str = "") -> list[FileLink]:
    return [
        FileLink(translate("picture.number", number=number), f"/pictures/{owner}/{picture}", about)
        for number, picture in enumerate(pictures, 1)
    ]


_GROUPERS: Final[Mapping[Part, Callable[[Exported, Catalogue], FileGroup]]] = {
    "cases": _group_case,
    "drafts": _group_draft,
    "proofs": _group_proof,
    "written_messages": _group_message,
    "external_cases": _group_external_case,
}
