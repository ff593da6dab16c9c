"""One version of a service item in memory."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from chassis.domain import department_codes
from chassis.domain.external_sites import ExternalSite
from chassis.domain.for_whom import ITEM_RELATIONS
from onehall.contracts.files import DEFAULT_TYPES, takes_pictures
from onehall.contracts.questions import Document, Form
from services.cases.catalogue.automatic_approval import Automatic
from services.cases.catalogue.counted_questions import list_counting_rules
from services.cases.catalogue.item_result import ItemResult
from services.cases.catalogue.joint_parts import Part, parts_of
from services.cases.catalogue.result_fields import list_approval_inputs, names_in, schema_of_granted
from services.cases.catalogue.rules_without_wording import rules_of
from services.cases.catalogue.themes import themes_of
from services.cases.rules import online_forms, validation
from services.cases.rules.workflow.extension_terms import Extension
from services.cases.rules.workflow.procedure import Procedure

WITHDRAWN = "withdrawn"
"""The key that marks the version of a withdrawn item (`catalogue.withdrawal`). Files cannot have it."""

_LISTED = (
    "code",
    "name",
    "summary",
    "kind",
    "department",
    "department_name",
    "region",
    "level",
    "audience",
    "online",
    "external",
    "generated",
    "handling",
    "promised_days",
    "day_unit",
    "fee",
)


@dataclass(frozen=True, eq=False)
class ServiceItem:
    """One version of a service item. `description` is its full content, as the API returns it. `stored` is what was
    published, if a successor has replaced one of its departments since (`catalogue.handovers`)."""

    description: dict[str, Any]
    stored: dict[str, Any] | None = None

    @property
    def code(self) -> str:
        return str(self.description["code"])

    @property
    def service(self) -> str:
        """The service that the item says it is in its region. `Catalogue.siblings` also compares names."""
        return str(self.description.get("service", self.code))

    @property
    def is_generated(self) -> bool:
        """Whether the item was generated from a service guide, and has no questions of its own."""
        return "generated" in self.description

    @property
    def version(self) -> int:
        return int(self.description["version"])

    @property
    def kind(self) -> str:
        return str(self.description["kind"])

    @property
    def department(self) -> str:
        return str(self.description["department"])

    @property
    def authority(self) -> str:
        """The authority that is competent by law, in whose name results are issued. Often it is the department itself,
        which works on the cases."""
        return str(self.description.get("authority", self.department))

    @cached_property
    def authority_name(self) -> dict[str, str] | None:
        """The name that the item itself gives its authority. Readers get `Catalogue.authority_name`."""
        if self.authority == self.department:
            name: dict[str, str] | None = self.description.get("department_name")
            return name
        return department_codes.name_of(self.authority) or {"zh-Hans": self.authority}

    @cached_property
    def departments(self) -> frozenset[str]:
        """The departments that may handle a case: the competent one, those of its steps, and those it may be passed
        to."""
        # this is asked of all items at once, and a `procedure` for each would take much memory
        steps = self.description.get("steps", ())
        handling = {step["department"] for step in steps if step.get("department")}
        return frozenset({self.department, *handling, *(code for step in steps for code in step.get("delegates", ()))})

    @property
    def region(self) -> str:
        return str(self.description["region"])

    @property
    def name(self) -> dict[str, str]:
        name: dict[str, str] = self.description["name"]
        return name

    @property
    def assurance(self) -> int:
        """The level of assurance that an applicant needs: how well their identity must be proved."""
        return int(self.description.get("assurance", 1))

    @property
    def is_online(self) -> bool:
        """Whether a case can be filed here. If not, the item only says which department offers it."""
        return bool(self.description["online"])

    @property
    def external(self) -> ExternalSite | None:
        """The other site at which people apply. Such an item is never open here."""
        return ExternalSite.of(self.description)

    @property
    def handling(self) -> str | None:
        """How far the service is online: `online`, `visit` or `counter`. None if nobody has said so."""
        return self.description.get("handling")

    @property
    def is_remote(self) -> bool:
        """Whether a case can be filed away from a counter."""
        return self.is_online and self.handling != "counter"

    @property
    def is_remote_anywhere(self) -> bool:
        """Whether people can apply away from a counter, here or on another site."""
        return self.is_remote or "external" in self.description

    @property
    def allows_agents(self) -> bool:
        return bool(self.description.get("agents", True))

    @property
    def relations(self) -> frozenset[str]:
        """For whom pages let people apply."""
        return frozenset(self.description.get("relations", ITEM_RELATIONS))

    @property
    def is_audience_unknown(self) -> bool:
        """An import lets everybody apply if its list does not say who may."""
        is_stated = "audience" in self.description.get("guide", ())
        return self.is_generated and self.description["audience"] == "any" and not is_stated

    @property
    def is_withdrawn(self) -> bool:
        """Whether nobody finds or files the item any more. Its cases and results go on."""
        return WITHDRAWN in self.description

    def is_filed_at(self, channel: str) -> bool:
        """Return whether people can do everything for this item at a channel. A kiosk can only take photos of
        documents, so every required document must be accepted as a photo there."""
        if not self.is_online or channel not in self.description.get("channels", ()):
            return False
        return channel != "kiosk" or all(
            takes_pictures(document.described.get("accept", DEFAULT_TYPES))
            for document in self.documents
            if document.is_required and document.source == "applicant"
        )

    @property
    def documents(self) -> list[Document]:
        # not cached, because this is asked of thousands of items at once
        return [Document.of(described) for described in self.description.get("documents", ())]

    @cached_property
    def online_forms(self) -> tuple[Document, ...]:
        """The office's forms that are filled in online."""
        return tuple(document for document in self.documents if document.is_filled_online)

    @cached_property
    def added_questions(self) -> set[str]:
        """The questions that are required only on pages."""
        return online_forms.list_added(self.form)

    @property
    def has_omissible_questions(self) -> bool:
        return bool(self.online_forms or self.added_questions)

    @cached_property
    def result(self) -> ItemResult | None:
        if "result" not in self.description:
            return None
        return ItemResult.of(self.description["result"])

    @property
    def automatic(self) -> Automatic | None:
        if "automatic" not in self.description:
            return None
        return Automatic.of(self.description["automatic"])

    @cached_property
    def themes(self) -> tuple[str, ...]:
        """The life events and themes under which people find the item."""
        return themes_of(self.description)

    @property
    def is_joint(self) -> bool:
        """Whether people apply for several items with the one form of this item (`catalogue.joint_parts`)."""
        return "parts" in self.description

    @cached_property
    def named_by(self) -> str | None:
        """The answer that says whom or what a case is about, such as the name of the child."""
        return self.description.get("named_by") or next(names_in(self.description), None)

    @property
    def counts_once(self) -> bool:
        """Whether the item names answers that count only once (`services.cases.core.duplicate_claims`)."""
        return bool(list_counting_rules(self.description))

    @cached_property
    def parts(self) -> list[Part]:
        return parts_of(self.description)

    @cached_property
    def rules(self) -> dict[str, Any]:
        """The item's description without its version and texts. Versions with the same rules differ only in their
        wording."""
        return rules_of(self.description)

    @cached_property
    def form(self) -> Form:
        return Form.of(self.description)

    @cached_property
    def validator(self) -> validation.FormValidator:
        """The validator of the form. The form itself was checked as a JSON Schema before the item was published."""
        return validation.FormValidator(self.description["form"], counts_once=self.description.get("counts_once", ()))

    @cached_property
    def granted_validator(self) -> validation.FormValidator:
        """The validator of what an office grants with an approval."""
        return validation.validator(schema_of_granted(self.description))

    def step_name(self, code: str) -> dict[str, str]:
        """Return the name of a step. It is empty for the standard steps of an item that defines none."""
        return next((step["name"] for step in self.description.get("steps", ()) if step["code"] == code), {})

    def awaited_name(self, code: str | None, status: str) -> dict[str, str]:
        """Return the name of the step that the applicant of such a case has to confirm, or an empty one."""
        step = self.procedure.awaited(code, status)
        return self.step_name(step.code) if step else {}

    def list_unanswered(self, form: Mapping[str, Any]) -> list[str]:
        """Return the questions of the form that an approval needs and that have no answer.

        A form that was filled in here has them all. That of a case from another system may lack some, and so may
        one whose online form was uploaded on the blank.
        """
        stated = list(self.result.fields if self.result else ())
        if self.online_forms:
            omissible = online_forms.list_questions(self.form).difference(form, stated)
            stated += sorted(omissible & list_approval_inputs(self.description))
        stated = [name for name in stated if name not in self.added_questions]
        # checking the form takes longer than all the rest of an officer's page
        if not any(name not in form and name in self._perhaps_required for name in stated):
            return []
        needed = {each["pointer"] for each in validation.errors_in(form, self.validator) if each["rule"] == "required"}
        return [name for name in stated if f"/form/{validation.escaped(name)}" in needed]

    def list_unread(self, form: Mapping[str, Any], confirmed: Collection[str] = ()) -> list[str]:
        """Return the questions, also optional ones, that an approval would use if it could read the uploaded blank."""
        unread = online_forms.list_unread(self.form, form, confirmed)
        # any answer may replace what the chosen licence states
        if unread and not (self.result and self.result.effect_for(form) == "replaces"):
            unread &= list_approval_inputs(self.description)
        return sorted(name for name in unread if not self.form.questions[name].computed)

    @cached_property
    def _perhaps_required(self) -> frozenset[str]:
        """The names of all questions that the form requires, always or on some condition."""
        return frozenset(_required_in(self.description["form"]))

    @property
    def extension(self) -> Extension | None:
        """The longest extension of its time limit, if the item states one."""
        if "extension_days" not in self.description:
            return None
        return Extension(self.description["extension_days"], self.description["extension_rule"])

    @property
    def is_information_request(self) -> bool | None:
        """Whether it takes requests for government information. None if the item does not say."""
        return self.description.get("information_request")

    @cached_property
    def procedure(self) -> Procedure:
        return Procedure.of(self.description)

    @cached_property
    def listed(self) -> dict[str, Any]:
        """The fields that a list of items shows."""
        return {field: self.description[field] for field in _LISTED if field in self.description}


def _required_in(schema: object) -> Iterator[str]:
    if isinstance(schema, dict):
        yield from (name for name in schema.get("required", ()) if isinstance(name, str))
        schema = list(schema.values())
    if isinstance(schema, list):
        for part in schema:
            yield from _required_in(part)
