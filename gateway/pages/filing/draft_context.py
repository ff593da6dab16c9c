"""A draft as the pages for filing need it: its groups of questions, its documents, and the state of each."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from functools import cached_property
from typing import Any, Final

from starlette.datastructures import FormData

from chassis.domain.responses.drafts import DraftFile, DraftView
from gateway.auth.channels import VISIT_CHANNEL
from gateway.pages.documents.attachments import HANDED_IN, described, document_names
from gateway.pages.filing.decision import with_account_warnings
from gateway.pages.filing.earlier_answers import word_earlier_answers
from gateway.pages.filing.offline_copy import make_offline_copy
from gateway.pages.forms import for_whom
from gateway.pages.forms.fields import Field, shown_value
from gateway.pages.forms.repeating_groups import IMPORT, REMOVE, group_of, is_row, page_of_row, with_changes
from gateway.pages.forms.schema_form import FilledForm, is_short
from gateway.usecases.prefill import get_prefilled_draft, source_of
from gateway.web.edit_conflicts import checksums_of
from gateway.web.page import Page
from onehall.contracts.errors import VERIFIED_APPLICANT, VERIFIED_IDENTITY, Fault, ItemNotOnline, NotFound, NotPermitted
from onehall.contracts.questions import Form

NOT_BEGUN, UNDER_WAY, DONE, WRONG, OPTIONAL, READY = "not-begun", "under-way", "done", "wrong", "optional", "ready"
"""The states in which a task on the list of steps can be. `OPTIONAL` means that the task has no answers yet, and does
not need any."""

TO_DO: Final = (NOT_BEGUN, UNDER_WAY, WRONG)

MAX_DOCUMENTS_ON_LAST_PAGE: Final = 4
"""The maximum number of documents that are handed in on the last page. If there are more, they have a page of their own
before it."""
MAX_STEPS: Final = 5
"""The maximum number of steps of an application without a list of them. With fewer steps, each one simply leads to the
next."""

ALL: Final = "all"
"""Used in a URL in place of a group's number, for the page with all questions of the form. Clerks open this page to
type what a citizen says."""

IMPORTED: Final = "imported"
"""The query parameter of a list after an import. Nobody was asked for its empty cells, so it shows their errors."""

ORIGIN: Final = "from"
"""The query parameter of a row's page that says to which page of the draft it leads back."""
_ORIGINS: Final = ("check", "form", f"questions/{ALL}")


@dataclass(frozen=True, slots=True)
class Task:
    title: str
    address: str
    """The URL path of the task's page."""
    state: str


@dataclass(frozen=True)
class DraftContext:
    """A draft with its form, documents and steps, as the pages for filing need it. `found` is the response of
    `cases.get_draft`."""

    page: Page
    found: DraftFile

    @property
    def draft(self) -> DraftView:
        return self.found["draft"]

    @property
    def item(self) -> dict[str, Any]:
        item: dict[str, Any] = self.found["item"]
        return item

    @property
    def is_instant(self) -> bool:
        return self.found.get("is_instant", False)

    @property
    def address(self) -> str:
        """The URL path of the draft."""
        return draft_url(self.page, self.draft["id"])

    @cached_property
    def form(self) -> FilledForm:
        """The form with its answers, what is wrong with them, and the source of each."""
        return self.form_with(self.found["faults"])

    def form_with(self, errors: list[Fault], typed: dict[str, Any] | None = None) -> FilledForm:
        """Return the form with what is wrong with its answers. `typed` has answers that replace saved ones."""
        # a row whose removal was refused is still there
        typed = {key: value for key, value in (typed or {}).items() if key.count("-") != 1}
        translate, answers = self.page.translate, with_changes(self.item, self.draft["form"], typed)
        form = FilledForm.filled(self.item, answers, translate).with_errors(
            errors, document_names(self.item, translate)
        )
        form = form.with_earlier_answers(word_earlier_answers(self.page, self.found))
        foreign = [name for name in self.found.get("foreign_accounts", ()) if name not in typed]
        form = with_account_warnings(self.page, form, foreign)
        sources = self.draft.get("sources", {})
        return form.with_sources({name: source_of(self.page, source) for name, source in sources.items()})

    @property
    def shown_form(self) -> FilledForm:
        """The form for people on their own device. It shows no error for a date that is too early to apply, because
        they can ask for a reminder. The states of the tasks still use `form`, since such an application cannot be filed
        yet."""
        return self.without_early_days(self.form)

    def without_early_days(self, form: FilledForm) -> FilledForm:
        hindrances = self.found.get("hindrances", ()) if self.page.channel.is_own_device else ()
        return form.without_early_days(self.item, hindrances)

    @property
    def marks(self) -> str:
        """Checksums of the saved answers. The page sends them back with the form, and so tells which answers its reader
        has changed."""
        return checksums_of({name: shown_value(value) for name, value in self.draft["form"].items()})

    @property
    def is_on_one_page(self) -> bool:
        """Whether all questions are on one page. Clerks have a list of groups, and a kiosk has a page for each
        question."""
        return self.page.channel.is_own_device and is_short(self.item)

    @property
    def has_documents_on_last_page(self) -> bool:
        documents = [each for each in self.item.get("documents", ()) if each["source"] == "applicant"]
        documents = [document for document in documents if not document.get("is_split")]
        return self.page.channel.is_own_device and len(documents) <= MAX_DOCUMENTS_ON_LAST_PAGE

    @cached_property
    def steps(self) -> list[str]:
        """The URLs of all pages of the application, in their order."""
        questions = dict.fromkeys(task.address for task in self.groups.values())
        document_pages = [] if self.has_documents_on_last_page else [f"{self.address}/documents"]
        return [*questions, *document_pages, f"{self.address}/check"]

    @property
    def has_list(self) -> bool:
        """Whether the application has a page that lists all its steps."""
        # sections that later answers may add count, too: "step 1 of 5" must not lead to ten pages
        hidden = 0 if self.is_on_one_page else len(self.form.sections) - len(self.groups)
        return not self.page.channel.is_own_device or len(self.steps) + hidden > MAX_STEPS

    def step_of(self, url: str) -> tuple[int, int] | None:
        """Return which step the page at this URL is, and how many steps there are. Return `None` if the application has
        a list of steps, which replaces these numbers."""
        return None if self.has_list or url not in self.steps else (self.steps.index(url) + 1, len(self.steps))

    def before(self, url: str) -> str:
        """Return the URL of the step before this page, or of the list of steps. Before the first step, it is the page
        of the item."""
        if self.has_list:
            return self.address
        at = self.steps.index(url) if url in self.steps else len(self.steps) - 1
        return self.steps[at - 1] if at else f"{self.page.channel.base}/items/{self.item['code']}"

    def question_at(self, name: str) -> str:
        """Return the URL of a kiosk's page for a question. In the field's name, underscores become hyphens. Names of
        fields have no hyphens, so this can be reversed. The key of a cell stays as it is."""
        return f"{self.address}/questions/{name if '-' in name else name.replace('_', '-')}"

    def list_of(self, row: str) -> str:
        """Return the URL of the list from which the page of a row was opened."""
        origin, group = self.page.request.query_params.get(ORIGIN), group_of(row)
        is_there = any(each.key == row for each in Form.of(self.item).rows(group, self.draft["form"]))
        anchor = row if is_there else group
        if origin in _ORIGINS:
            return f"{self.address}/{origin}#{anchor}"
        number = next(number for number, part in enumerate(self.item["layout"], 1) if group in part["fields"])
        return f"{self.address}/questions/{ALL if self.is_on_one_page else number}#{anchor}"

    def page_of(self, group: str, form: FilledForm) -> FilledForm:
        """Return the part of a form that is on one page. `group` is a section's number, `ALL`, or the key of a row.
        Raise `NotFound` for anything else."""
        if "-" in group and is_row(Form.of(self.item), group):
            return page_of_row(form, self.item, group)
        numbers = [number for number in range(1, len(form.sections) + 1) if group in (ALL, str(number))]
        if not numbers:
            raise NotFound("questions", group)
        return form.page_of(numbers)

    @cached_property
    def groups(self) -> dict[int, Task]:
        """The groups that have at least one question to answer, as tasks, by their numbers in the form."""
        return {
            number: Task(
                section.title,
                f"{self.address}/questions/{ALL if self.is_on_one_page else number}",
                _state_of(section.fields),
            )
            for number, section in enumerate(self.form.sections, 1)
            if any(field.is_asked for field in section.fields)
        }

    @cached_property
    def documents(self) -> Task | None:
        shown = described(self.item, self.found["documents"], self.page)
        if not shown and not self.found["documents"].get("offers"):
            return None
        title = self.page.translate("document.title")
        url = f"{self.address}/{'check' if self.has_documents_on_last_page else 'documents'}"
        return Task(title, url, _state_of_documents(shown, self.page) if shown else DONE)

    @property
    def tasks(self) -> list[Task]:
        """All tasks that have to be done before the last page: the groups of questions, and the documents."""
        return [*self.groups.values(), *([self.documents] if self.documents else [])]

    @property
    def check(self) -> Task:
        is_ready = not any(task.state in TO_DO for task in self.tasks)
        return Task(self.page.translate("filing.check"), f"{self.address}/check", READY if is_ready else NOT_BEGUN)

    @property
    def next(self) -> Task:
        """The task whose page people see first when they open the draft again: the first one that is not complete, or
        the last page."""
        return next((task for task in self.tasks if task.state in TO_DO), self.check)

    def after(self, group: str) -> Task:
        """Return the task that comes after a group of questions. Tasks that are already complete are skipped, for
        example because all their answers were known."""
        last = max(self.groups) if group == ALL else int(group)
        later = [task for number, task in self.groups.items() if number > last and task.state != DONE]
        if self.documents and self.documents.state in TO_DO:
            later.append(self.documents)
        return later[0] if later else self.check


async def open_draft(page: Page, draft: str) -> DraftContext:
    """Return the draft for one of its pages. Raise `ItemNotOnline` if it can no longer be filed, and
    `NotPermitted` if somebody must be verified first."""
    found = await get_prefilled_draft(page.rpc, page.actor, draft)
    if found["draft"].get("is_withdrawn"):
        raise ItemNotOnline(found["draft"]["item"])
    # what was just posted has been saved or must be shown again, so the next page says it
    if found.get("needs_verified_identity") and page.request.method == "GET":
        _require_verified(page)
    page.offline_copy = make_offline_copy(page, found["item"], found["draft"])
    return DraftContext(page, for_whom.add_to_draft(page, found))


def _require_verified(page: Page) -> None:
    """Raise what the filing would raise in the end. The session knows enough for that, so this costs no RPC."""
    visitor = page.signed_in
    applicant = page.acting or visitor
    is_represented = page.acting is not None or page.actor.is_absent
    if is_represented and applicant.is_verified is False:
        raise NotPermitted("submit_case", VERIFIED_APPLICANT)
    if visitor.is_verified is False:
        raise NotPermitted("submit_case", VERIFIED_IDENTITY)


def draft_url(page: Page, draft: str) -> str:
    return f"{page.channel.base}/drafts/{draft}"


def url_after_row_button(draft_path: str, origin: str, row: str, posted: FormData) -> str:
    """Return where the button of a row leads. `origin` is the path of the list's page below that of the draft."""
    if IMPORT in posted:
        return f"{draft_path}/rows/{group_of(row)}{origin_query(origin)}"
    if REMOVE in posted:
        return f"{draft_path}/{origin}#{group_of(row)}"
    return f"{draft_path}/questions/{row}{origin_query(origin)}"


def origin_query(origin: str | None) -> str:
    return f"?{ORIGIN}={origin}" if origin in _ORIGINS else ""


def _state_of(fields: Iterable[Field]) -> str:
    visible = [field for field in fields if field.is_asked]
    # a sum of optional answers is 0 before anybody has typed
    typed = [field for field in visible if not field.formula]
    is_begun = any(field.has_answer for field in typed or visible)
    if any(field.fault and field.has_answer for field in visible):
        return WRONG
    if any(field.fault for field in visible):
        return UNDER_WAY if is_begun else NOT_BEGUN
    return DONE if is_begun else OPTIONAL


def _state_of_documents(documents: list[dict[str, Any]], page: Page) -> str:
    files = [file for document in documents for file in document["files"]]
    if page.channel is not VISIT_CHANNEL and any(document["is_missing"] for document in documents):
        if any(file["said"] for file in files):
            return WRONG
        return UNDER_WAY if files else NOT_BEGUN
    # at the counter, documents are on paper, so a file is optional
    return DONE if any(file["status"] in HANDED_IN for file in files) else OPTIONAL
