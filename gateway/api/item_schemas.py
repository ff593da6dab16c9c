"""The schemas of a service item. `docs/editors/long-form.md` explains them to the authors of items."""

from __future__ import annotations

from typing import Any, Literal

from pydantic import Field

from chassis.domain.case_record import Retention
from chassis.domain.responses import LanguageText, documents, items
from gateway.api.lazy_model import LazyModel
from gateway.api.response_models import describes
from onehall.contracts.actors import CHANNELS


@describes(items.NamedItem)
class NamedItem(LazyModel): ...


class Fee(LazyModel):
    amount: str = Field(description="in yuan, as a decimal number")
    text: LanguageText
    per: Literal["once", "month", "year", "piece"] | None = Field(default=None, description="what the amount is for")


@describes(documents.FormFile)
class FormFile(LazyModel): ...


class ItemDocument(LazyModel):
    """A document that the item asks for. The applicant needs only one of its `proofs`."""

    code: str
    name: LanguageText
    required: bool
    source: Literal["applicant", "department", "platform"] = Field(
        description="who provides it. Applicants do not have to bring documents that departments or the platform have"
    )
    electronic: bool = Field(description="whether an electronic certificate is accepted")
    proofs: list[str]
    only_if: dict[str, list[str | int | bool]] | None = Field(
        default=None, description="it is asked for only if each of these fields has one of its values"
    )
    only_within: dict[str, dict[str, str]] | None = Field(
        default=None, description="and only if these numbers or days are within `from` and `to`, both inclusive"
    )
    only_any: list[dict[str, Any]] | None = Field(
        default=None, description="and only if one test of each group is met. A group has them in `if` and `within`"
    )
    for_each: str | None = Field(
        default=None, description="a repeating group. Each row has this document, under the code `CODE--ROW_ID`"
    )
    required_then: bool | None = Field(
        default=None, description="whether it is required when answers ask for it. `required` is false in that case"
    )
    may_follow: bool | None = None
    may_be_declared: bool | None = None
    hint: LanguageText | None = None
    is_form: bool | None = Field(default=None, description="whether it is a form of the office that people fill in")
    filled_online: bool | None = Field(
        default=None, description="whether confirmed answers replace this form. It may still be uploaded instead"
    )
    statement: LanguageText | None = Field(default=None, description="the statement of truth that people confirm")
    questions: list[str] | None = Field(
        default=None, description="the fields that exist only for this form. If you upload it, you may omit all of them"
    )
    signed_on_paper: bool | None = Field(
        default=None, description="whether the answers must be printed, signed and uploaded, and cannot be confirmed"
    )
    layout: str | None = Field(default=None, description="identifies the layout in which the answers are printed")
    blank: FormFile | None = Field(default=None, description="the office's form to fill in")
    sample: FormFile | None = Field(default=None, description="a filled-in example of the form")
    may_be_absent: bool | None = Field(
        default=None, description="whether applicants may say why they do not have it, and file without it"
    )
    is_own_id: bool | None = Field(
        default=None, description="whether it is the applicant's own ID card, which an account of level 3 need not send"
    )
    is_representative_id: bool | None = Field(
        default=None,
        description="whether it is the legal representative's ID card. It is waived if they file at level 3",
    )
    is_split: bool | None = Field(
        default=None, description="whether its parts are asked for instead. A file under its code provides them all"
    )
    part_of: str | None = Field(default=None, description="the code of the compound material that it is a part of")
    holder: Literal["applicant", "agent", "representative", "spouse", "other"] | None = Field(
        default=None, description="whose document it is. A company need not send the applicant's `company-licence`"
    )
    own_in: list[str] | None = Field(
        default=None, description="`holder` and `is_own_id` hold only in these situations. In others it must be sent"
    )
    record: dict[str, Any] | None = Field(
        default=None, description="the `type` and `fields` of the applicant's record that a draft can fetch for it"
    )
    is_printed: bool | None = Field(default=None, description="whether the certificate shows this picture")
    accept: list[str] | None = Field(
        default=None, description="the accepted types of file. Without it: pdf, jpeg and png"
    )
    files: int | None = Field(default=None, description="the most files")
    megabytes: int | None = Field(default=None, description="the most megabytes of each file")
    needed: Literal["filing", "acceptance"] | None = None
    keys: dict[str, str] | None = Field(
        default=None, description="how its source finds the document: the source's key -> the field of the form"
    )
    compare: dict[str, str] | None = None
    answer_days: int | None = Field(default=None, description="the working days that the source has for its answer")
    items: list[NamedItem] | None = Field(default=None, description="in a joint item: the parts that need it")
    is_past: bool | None = Field(
        default=None, description="in a joint case: true if it was handed in, and no open part needs it any more"
    )


class ItemStep(LazyModel):
    """A step of the procedure. The first step is the start, and a step without `next` is an end."""

    code: str
    name: LanguageText
    role: Literal["applicant", "clerk", "officer", "platform"]
    next: list[str]
    days: int | None = Field(default=None, description="the most days for this step, in the item's unit")
    department: str | None = Field(
        default=None, description="the department that does this step, if it is not the item's own"
    )
    actions: list[str] | None = None
    delegates: list[str] | None = None
    in_person: bool | None = Field(default=None, description="a visit of the applicant, which staff record")
    min_days: int | None = Field(default=None, description="the fewest days for this step, in the item's unit")
    another_officer: bool | None = Field(
        default=None, description="who has ended the previous step cannot end this one"
    )
    only_if: dict[str, list[str | int | bool]] | None = Field(
        default=None, description="cases with other answers skip this step"
    )
    only_within: dict[str, dict[str, str]] | None = Field(default=None, description="the same for ranges")
    only_any: list[dict[str, Any]] | None = Field(default=None, description="as for a document")
    not_passed: dict[str, Any] | None = Field(
        default=None, description="the condition under which its record means that the case has not passed"
    )
    form: dict[str, Any] | None = Field(default=None, description="the JSON Schema of what staff record in this step")
    files: dict[str, Any] | None = Field(default=None, description="what is uploaded in it: `name`, `hint`, `optional`")


class Granted(LazyModel):
    """What the office fills in when it approves. Send it as `granted` with the approval."""

    properties: dict[str, Any] = Field(
        description="each field with its JSON Schema. The platform fills in those with `x-number` or `x-computed`"
    )
    order: list[str] | None = Field(default=None, alias="x-order", description="the order of the fields")
    required: list[str] | None = None


class ItemResult(LazyModel):
    code: str
    name: LanguageText
    form: Literal["certificate", "decision", "record", "payment"]
    electronic: bool
    effect: str | None = Field(
        default=None,
        description="an approval `issues`, `replaces`, `renews` or `ends` a document of the type `code`, or it `pays`"
        ", `answers` an enquiry, `acknowledges` a report, or only `decides`",
    )
    record_type: str | None = Field(default=None, description="the type of record that answers this enquiry")
    situation_effects: dict[str, str] | None = Field(default=None, description="the situations with another effect")
    hand_back: bool | None = Field(default=None, description="whether the office takes back the earlier paper")
    one_per_holder: bool | None = None
    held_by: str | None = Field(
        default=None, description="who holds a type that the city has added: a `person`, a `company`, or `either`"
    )
    concerns: str | None = Field(
        default=None,
        description="whom a payment concerns: only the people in the form (`applicant`), or always another person"
        " (`other`). If null, it depends on the case",
    )
    once_per: str | None = Field(
        default=None, description="what is paid only once: a `person`, a `death`, an `invoice` or a `period`"
    )
    benefit: str | None = Field(default=None, description="services with the same benefit count payments together")
    delivery: list[str] | None = None
    collection: str | None = Field(
        default=None, description="when a paper can be collected: `at-approval` (if null), `announced` or `none`"
    )
    valid_months: int | None = None
    validity: dict[str, str] | None = Field(
        default=None, description="the fields of the form that are its first day (`from`) and its last one (`until`)"
    )
    annex: list[str] | None = Field(default=None, description="the columns that it prints, each as `group.column`")
    renewable_days_before_end: int | None = Field(
        default=None, description="how many days before its end it can be renewed; 30 if null"
    )
    fields: list[str] | None = Field(default=None, description="the fields of the form whose answers it contains")
    labels: dict[str, LanguageText] | None = Field(
        default=None, description="the official names of its fields. A field without one has its `x-title`"
    )
    replaces_by: list[str] | None = Field(
        default=None,
        description="fields. A new result replaces the holder's earlier results that have the same values in these"
        " fields",
    )
    photo: str | None = Field(default=None, description="the code of the document whose photo it shows")
    photo_is_added: bool | None = Field(
        default=None, description="whether a department has added the photo to the guide"
    )
    is_about_applicant_only: bool | None = Field(
        default=None, description="whether the service concerns only the applicant, so that nobody states a subject"
    )
    name_is_title: bool | None = Field(default=None, description="whether the approving decision bears this `name`")
    granted: Granted | None = None
    complete: bool | None = Field(
        default=None, description="it has no effect: every approval needs the required values and the photo"
    )


class Question(LazyModel):
    question: LanguageText
    answer: LanguageText


class CrossRegion(LazyModel):
    scope: Literal["none", "city", "province", "nation", "regions"]
    regions: list[str] | None = None
    text: LanguageText | None = None


class ProvisionalAcceptance(LazyModel):
    open: bool
    days: int | None = Field(default=None, description="the working days in which the missing documents must follow")


class Commitment(LazyModel):
    """Notification and commitment (告知承诺): applicants may declare that they meet a requirement, instead of proving
    it."""

    open: bool
    text: LanguageText | None = None
    check_days: int | None = Field(
        default=None, description="the working days until the declaration is checked; 20 if null"
    )


class FetchedDocument(LazyModel):
    document: str
    name: LanguageText
    # the code of a document type
    paper: str
    source_kind: str
    source: str
    source_name: LanguageText | None
    keys: list[str] = Field(description="the fields of the form by which the source finds the document")
    items: list[NamedItem] = Field(
        description="what the document is needed for: in a joint item, all parts that need it"
    )


class Age(LazyModel):
    from_: int | None = Field(default=None, alias="from")
    to: int | None = None


class Condition(LazyModel):
    """A condition for applying. It is only shown to people and refuses nothing: the department decides."""

    field: str | None = Field(default=None, description="the date field of the form that the condition depends on")
    months_ago: int | None = Field(default=None, description="how many months must have passed since that date")
    age: Age | None = Field(default=None, description="the age that somebody who was born on that date must have")
    holds: str | None = Field(default=None, description="the certificate that the applicant must have")
    lacks: str | None = Field(default=None, description="the certificate that the applicant must not have yet")
    otherwise: LanguageText = Field(description="what to do if the condition is not met")


class Contact(LazyModel):
    address: LanguageText | None
    phone: str | None
    hours: LanguageText | None = Field(description="the opening hours, in words")


class HallContact(Contact):
    code: str
    name: LanguageText


class Contacts(LazyModel):
    office: Contact = Field(description="the department in the item's region")
    halls: list[HallContact] = Field(description="the halls of that region, the nearest first")


class After(LazyModel):
    items: list[str]
    days: int


class Offered(LazyModel):
    """Describes to whom the home page recommends the item: people from a certain age, or people who recently got an
    approval for one of certain items."""

    from_age: int | None = None
    after: After | None = None


class ItemPerson(LazyModel):
    """Somebody whom the form asks about. `name`, `id_number`, `birth_date` and `sex` are the fields for these."""

    name: str | None = None
    id_number: str | None = None
    birth_date: str | None = None
    sex: str | None = None
    is_: Literal["female", "male"] | None = Field(default=None, alias="is", description="what this person must be")
    older_than: str | None = Field(default=None, description="another one of these people, a generation younger")


class CountedAnswers(LazyModel):
    answers: list[str] = Field(
        description="fields of the form whose answers together count only once. `group.column` counts in each row"
    )
    shared_as: str | None = Field(default=None, description="items with the same word here share these answers")


class ShortWay(LazyModel):
    """A short way to apply on the pages. The platform gets the answers from registers, and the applicant checks them on
    a single page and files the application there."""

    found_by: list[str] = Field(description="the fields by which registers find the documents")
    asks: list[str] = Field(description="fields that only the applicant can answer")
    begins_with: dict[str, Any] | None = Field(
        default=None, description="answers that are right for nearly everybody. They are filled in at the beginning"
    )
    same_as: dict[str, str] | None = Field(
        default=None, description="field -> the other field that has the same answer for most people"
    )


class Wishes(LazyModel):
    """Good wishes for the applicant, after the filing (`sent`) and after an approval (`granted`)."""

    sent: LanguageText | None = None
    granted: LanguageText | None = None


class ItemSituation(LazyModel):
    code: str
    name: LanguageText


class ItemGuide(LazyModel):
    """What the service guide (办事指南) says in its own words. It is only shown."""

    audience: LanguageText | None = Field(default=None, description="for whom the service is")
    conditions: LanguageText | None = Field(default=None, description="who may apply")
    fee: LanguageText | None = Field(default=None, description="a fee without a known amount")
    time_limits: LanguageText | None = Field(default=None, description="a note on the time limits")
    no_documents: LanguageText | None = Field(default=None, description="how the guide says that none are needed")
    place: LanguageText | None = None
    hours: LanguageText | None = None
    phone: LanguageText | None = Field(default=None, description="whom to ask")
    complaints: LanguageText | None = Field(default=None, description="where to complain")


class ItemWithdrawal(LazyModel):
    successor: NamedItem | None = Field(description="the item that people use instead")


class ItemSite(LazyModel):
    url: str = Field(description="the page of the service there")
    name: LanguageText
    client: str | None = Field(default=None, description="its OAuth client, if people sign in there with this platform")


class Item(LazyModel):
    code: str
    version: int | None = None
    online: bool | None = Field(default=None, description="whether people can apply for it here")
    external: ItemSite | None = Field(
        default=None, description="the other site at which people apply. Such an item has `online: false`"
    )
    withdrawn: ItemWithdrawal | None = Field(
        default=None, description="only of a withdrawn item. It is in no list and cannot be filed, but its cases go on"
    )
    service: str | None = Field(
        default=None, description="items with the same value are one service in several districts"
    )
    generated: bool | None = Field(
        default=None, description="whether it was made from a service guide, and has the standard form"
    )
    name: LanguageText
    summary: LanguageText | None = None
    kind: str
    themes: list[str] | None = Field(default=None, description="life events and themes under which people look for it")
    offered: Offered | None = None
    department: str = Field(description="the department that works on the cases")
    department_name: LanguageText | None = Field(
        default=None, description="the name of who is competent: of the `authority`, if it is not the department"
    )
    authority: str | None = Field(
        default=None, description="who by law is competent and issues the results, if that is not the department"
    )
    region: str = Field(description="GB/T 2260")
    region_name: LanguageText | None = None
    contacts: Contacts | None = Field(default=None, description="whom to call and where to go")
    level: str | None = None
    audience: str | None = None
    promised_days: int | None = Field(default=None, description="how long an officer takes. See also `is_instant`")
    statutory_days: int | None = None
    day_unit: Literal["working", "calendar"] | None = None
    extension_days: int | None = Field(default=None, description="the longest extension, in working days")
    extension_rule: LanguageText | None = Field(default=None, description="the law that allows the extension")
    information_request: bool | None = Field(
        default=None, description="whether it takes requests for government information, if the item says so"
    )
    assurance: int | None = Field(default=None, description="the level of identity assurance that the applicant needs")
    handling: Literal["online", "visit", "counter"] | None = Field(
        default=None, description="wholly online, checked online and finished in person, or at a counter only"
    )
    agents: bool | None = Field(default=None, description="false if nobody may apply for another person")
    relations: list[str] | None = Field(
        default=None, description="for whom pages let people apply. It does not restrict `for_whom` in requests"
    )
    automatic: dict[str, Any] | None = Field(
        default=None, description="the item's settings for automatic approval. `is_instant` says whether it works now"
    )
    is_instant: bool | None = Field(
        default=None,
        description="not in lists. True if a case that proves everything is now approved at its filing, by no person."
        " Then say so before the filing, and offer `wants_officer`",
    )
    retention: Retention | None = Field(default=None, description="for how many years the archive keeps its case files")
    verified_identity: Literal["required", "optional"] | None = Field(
        default=None, description="the item's exception to the city's choice"
    )
    spared: dict[str, str] | None = Field(
        default=None,
        description="linked documents that need no upload today, each with its way: `register`, `request`, or"
        " `certificate` for those who hold one",
    )
    spared_at_level_3: list[str] | None = Field(
        default=None, description="those of `spared` that come in a list, which a person gets only at level 3"
    )
    unprovided: list[str] | None = Field(
        default=None,
        description="documents that are neither asked of the applicant nor fetched. Staff may request them",
    )
    needs_verified_identity: bool | None = Field(
        default=None, description="true if only people with a verified identity can file it, and otherwise left out"
    )
    fee: Fee | None = Field(default=None, description="without it, the amount is unknown: do not show it as free")
    situations: list[ItemSituation] | None = Field(
        default=None, description="the choices of the question `situation`, also while the item has no form"
    )
    guide: ItemGuide | None = None
    legal_basis: LanguageText | None = None
    review_first: bool | None = Field(default=None, description="a suit is only possible after a review")
    documents: list[ItemDocument] | None = None
    steps: list[ItemStep] | None = None
    result: ItemResult | None = None
    channels: list[Literal[CHANNELS]] | None = None  # type: ignore[valid-type]
    conditions: list[Condition] | None = None
    confirmation: ShortWay | None = None
    persons: dict[str, ItemPerson] | None = Field(
        default=None, description="whom the form asks about. Compare what is said about them before you file"
    )
    named_by: str | None = Field(
        default=None,
        description="the field that says whom or what an application is about. Without it, this is the first name"
        " in `result.fields`",
    )
    counts_once: list[CountedAnswers] | None = Field(
        default=None, description="answers that count only once. Staff are told which other cases have the same"
    )
    wishes: Wishes | None = None
    questions: list[Question] | None = None
    cross_region: CrossRegion | None = None
    provisional_acceptance: ProvisionalAcceptance | None = None
    commitment: Commitment | None = None
    form: dict[str, Any] | None = Field(default=None, description="a JSON Schema (2020-12)")
    layout: list[dict[str, Any]] | None = Field(default=None, description="the form's sections and their fields")
    example: dict[str, Any] | None = Field(default=None, description="an example of a valid form")
    official_code: str | None = Field(default=None, description="its code in the official list")
    main_item: LanguageText | None = Field(
        default=None, description="the main item that it belongs to in the official list"
    )
    keywords: dict[str, list[str]] | None = Field(default=None, description="other words by which people look for it")
    papers: dict[str, Any] | None = Field(
        default=None, description="documents that it asks for and that no item issues"
    )
    parts: list[dict[str, Any]] | None = Field(
        default=None, description="the parts of a joint item. File it at `/joint-cases`"
    )
    part_of: NamedItem | None = Field(default=None, description="the joint item that includes this one")
    declaration: LanguageText | None = Field(
        default=None,
        description="the text that the applicant declares for each document that may be declared. Show it before the"
        " declaration",
    )
    fetched: list[FetchedDocument] | None = Field(
        default=None, description="documents that the platform can get with the applicant's consent, and who has them"
    )


class DoneElsewhere(Contact):
    """A referral: something that people look for but cannot apply for here, and how to reach the office that does
    it."""

    code: str
    name: LanguageText
    office: LanguageText | None = Field(description="the office that does it")
    how: LanguageText | None = Field(description="what to do, in words")
    site: str | None = Field(description="the URL of a national service")
    page: Literal["message", "progress"] | None = Field(description="the page of this platform that can help instead")
    halls: list[str] | None = Field(
        default=None,
        description="only if the search is about halls: the codes of those that it names, or none if it is about any"
        " (`GET /halls`)",
    )


class ItemList(LazyModel):
    """Items, each with the members that a list shows."""

    items: list[Item]
    next: str | None
    total: int | None = None
    did_you_mean: LanguageText | None = Field(
        default=None,
        description="the words that were searched instead, if nothing matched the words as they were written",
    )
    elsewhere: list[DoneElsewhere] | None = Field(
        default=None, description="other offices that do what was searched for, if that fits better than every item"
    )
    uncertain: bool | None = Field(
        default=None,
        description="whether even the first result only shares words with what was searched for, and may be about"
        " something else. Say so, and offer to ask the departments",
    )
