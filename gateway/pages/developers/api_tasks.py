"""Groups the API's operations by task, for the reference.

The tags of `/api/openapi.json` cannot do this: generated clients have modules of their names, so they must not change.
"""

from __future__ import annotations

import re
from dataclasses import dataclass
from typing import Any, Final

from gateway.api import PREFIX
from gateway.i18n import Catalogue

Json = dict[str, Any]


@dataclass(frozen=True, slots=True)
class Task:
    """`pattern` matches the beginning of an operation's method and path, such as `post /cases`."""

    code: str
    pattern: str


_CASE: Final = r"\w+ /cases/\{number\}"
SECTIONS: Final = {
    "apply": (
        Task("services", r"get /(items|lists)"),
        Task("file", r"post /cases$|\w+ /joint-cases(?!.*/documents)"),
        Task("drafts", r"\w+ /drafts(?!.*/documents|.*/print)"),
        Task("documents", r".*/documents|.*/forms/.*/print|\w+ /uploads"),
        Task("evidence", rf"{_CASE}/(evidence|declarations|confirmations)|get /evidence$"),
        Task(
            "follow",
            rf"get /(cases$|external-cases$|progress)|{_CASE}(/history|/progress|/external)?$"
            r"|\w+ /cases/(search|export)",
        ),
        Task("results", rf"{_CASE}/(result|notices)|get /(certificates|verify)"),
        Task("records", r"\w+ /(enquiries|proofs)"),
    ),
    "department": (
        Task("work", rf"{_CASE}/(actions|references|notes|questions|answer|steps)|post /cases/(assignments|next)"),
        Task("second-officer", r".*/second-officer-requests"),
        Task("sources", r"\w+ /evidence/"),
        Task("texts", r"\w+ /standard-texts"),
        Task("archive", rf"get /archive|{_CASE}/package"),
        Task("other-sites", r"(put|delete) /external-cases"),
    ),
    "events": (
        Task("subscriptions", r"\w+ /subscriptions(?!.*/(webhook|attempts|deliveries|secret))"),
        Task("webhooks", r"\w+ /subscriptions/.*/(webhook|attempts|deliveries|secret)"),
    ),
    "public": (
        Task("ratings", rf"{_CASE}/(rating|encounters)|\w+ /(rectifications|pictures)"),
        Task("messages", r"\w+ /messages"),
        Task("published", r"get /(bulletins|statistics|places)"),
    ),
    "people": (
        Task("inbox", r"\w+ /(inbox|preferences|deliveries|access-log)"),
        Task("mandates", r"\w+ /(mandates|guardianships|memberships|companies)"),
        Task("counter", r"post /(presence|assurance)"),
        Task("halls", r"\w+ /halls"),
    ),
    "platform": (Task("internal", r"post /(contacts|codes|security-notices)"),),
}
"""The tasks below each heading of the reference's navigation."""
TASKS: Final = tuple(task for tasks in SECTIONS.values() for task in tasks)

_TITLES: Final = {
    "add_bytes": "Send a part of an upload",
    "add_to_case": "Upload a file to a case",
    "add_to_draft": "Upload a file to a draft",
    "add_to_joint_case": "Upload a file to a joint case",
    "answer": "Answer a request for evidence",
    "declare": "Make declarations",
    "delete_external_case": "Remove a reported case",
    "get_offset": "Get the offset of an upload",
    "get_settling": "Get the progress of dead letters",
    "get_rated_place": "Get the name of a rated place",
    "get_statistics": "Get rating statistics",
    "list_requests": "List requests for evidence",
    "get_request": "Get a request for evidence",
    "record_check": "Record the check of a declaration",
    "report_external_case": "Report a case",
    "send_test": "Send a test event",
    "verify": "Verify a certificate",
}
"""Titles of the operations whose names say too little by themselves."""


def find_tasks(method: str, path: str) -> list[Task]:
    """Return the tasks that match an operation. A test ensures that there is exactly one."""
    return [task for task in TASKS if re.match(task.pattern, f"{method} {path.removeprefix(PREFIX)}")]


def group_by_task(document: Json, translate: Catalogue) -> Json:
    """Return the OpenAPI document as the reference shows it. `document` stays as it is."""
    paths: Json = {}
    for path, operations in document["paths"].items():
        paths[path] = {
            method: _describe_operation(operation, find_tasks(method, path), translate)
            for method, operation in operations.items()
        }
    tags = [_describe_task(task, translate) for task in TASKS]
    groups = [
        {"name": translate(f"api-section.{section}"), "tags": [task.code for task in tasks]}
        for section, tasks in SECTIONS.items()
    ]
    introduction = translate("developers.api-introduction", url=document["servers"][0]["url"])
    info = {"title": translate("developers.api"), "version": document["info"]["version"], "description": introduction}
    # the other schemes are further ways to send the same token, and would bring a sign-in of the library's own
    components = document["components"] | {"securitySchemes": {"bearer": {"type": "http", "scheme": "bearer"}}}
    return document | {"info": info, "paths": paths, "tags": tags, "x-tagGroups": groups, "components": components}


def _describe_task(task: Task, translate: Catalogue) -> Json:
    key = f"api-task.{task.code}"
    return {"name": task.code, "x-displayName": translate(key), "description": translate(f"{key}-about")}


def _describe_operation(operation: Json, tasks: list[Task], translate: Catalogue) -> Json:
    security = [way for way in operation["security"] if "bearer" in way]
    return operation | {
        "tags": [task.code for task in tasks],
        "summary": _TITLES.get(operation["operationId"], operation["summary"].capitalize()),
        "description": f"{operation.get('description', '')}\n\n{_describe_security(security, translate)}",
        "security": security,
    }


def _describe_security(security: list[Json], translate: Catalogue) -> str:
    if not security:
        return translate("developers.public")
    if scopes := security[0]["bearer"]:
        return translate("developers.scope", scopes=", ".join(f"`{scope}`" for scope in scopes))
    return translate("developers.needs-token")
