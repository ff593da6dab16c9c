"""The ways in which a linked document can be provided today, the best first: a certificate that the applicant holds, a
register, a request to a department that has opted in.

A department must opt in because its staff have three working days to answer, which is longer than many services promise
for the whole case.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import islice
from typing import Any

from chassis.domain.responses.evidence import ChoiceView, Way
from onehall.contracts.actors import is_company
from services.cases.catalogue.evidence_kinds import CREDIT_CODE, ID_NUMBER
from services.cases.catalogue.registry_kinds import is_listed, is_single, list_holder_keys
from services.cases.core.transaction import Transaction
from services.cases.documents.evidence import domain, views
from services.cases.documents.evidence.domain import Content, Source
from services.cases.documents.evidence.invalidation_on_form_change import fits
from services.cases.documents.evidence.source_lookup import find_holder_fields
from services.cases.documents.evidence_sources import agreement_commands, type_sources
from services.cases.documents.evidence_sources.type_sources import Provider
from services.cases.documents.results import holder
from services.cases.documents.results import queries as results
from services.cases.documents.results.domain import Content as ResultContent
from services.cases.documents.results.domain import Result


@dataclass(frozen=True, slots=True)
class Choice:
    """`content` is what a `certificate` states."""

    way: Way
    paper: str
    source_kind: str
    source: str
    certificate: Result | None = None
    content: Content = field(default_factory=Content)
    gives_list: bool = False

    @property
    def id(self) -> str:
        if self.certificate:
            return self.certificate.document_number
        return f"{self.way}.{self.paper}"


class ChoiceFinder:
    """Finds the choices for some documents with one query, and one more if any of their types is issued here. A
    holder of many certificates is offered the newest of each type that fit, which takes further queries."""

    def __init__(self, tx: Transaction, applicant: str, sources: Iterable[Source]) -> None:
        self._tx = tx
        self._key = find_holder_key(applicant)
        sources = list(sources)
        types = {code for source in sources for code in source.types}
        self._providers = load_providers(tx, types, [self._key])
        self._applicant = applicant
        others = {code for source in sources for code in source.types if code != source.own_licence}
        self._issued = [code for code in others if tx.catalogue.issuer_of(code)]
        self._held = results.list_few_certificates(tx, applicant, self._issued) if self._issued else []

    def find(self, source: Source, item: str, form: Mapping[str, Any]) -> list[Choice]:
        """Return the choices that need nobody to pick from a list."""
        return [choice for choice in self.find_with_lists(source, item, form) if not choice.gives_list]

    def find_with_lists(self, source: Source, item: str, form: Mapping[str, Any]) -> list[Choice]:
        types = source.list_types(form)
        provided = list_provided(self._tx, self._providers, source, item)
        return self._find_held(source, form) + [choice for choice in provided if choice.paper in types]

    def _find_held(self, source: Source, form: Mapping[str, Any]) -> list[Choice]:
        if not fits(source, form, Content()):
            # the situation rules out every certificate
            return []
        if self._held is not None:
            return list(_iterate_fitting(self._tx, self._held, source, form))
        choices: list[Choice] = []
        for code in source.types:
            if code in self._issued and code != source.own_licence:
                held = results.certificates_of(self._tx, self._applicant, code, self._tx.now)
                choices += islice(_iterate_fitting(self._tx, held, source, form), results.MAX_HELD)
        return choices


def find_holder_key(applicant: str) -> str:
    return CREDIT_CODE if is_company(applicant) else ID_NUMBER


def load_providers(tx: Transaction, types: Iterable[str], keys: Collection[str]) -> list[Provider]:
    """Return who can find these types by nothing but one of the holder's `keys`."""
    searchable = [code for code in types if not list_holder_keys(code).isdisjoint(keys)]
    if not searchable:
        return []
    providers = type_sources.list_providers(tx.session, searchable, tx.now)
    return [
        provider
        for provider in providers
        if not provider.is_register or is_single(provider.type) or _gives_list(provider)
    ]


def _gives_list(provider: Provider) -> bool:
    return provider.gives_lists and is_listed(provider.type)


def list_provided(tx: Transaction, providers: Sequence[Provider], source: Source, item: str) -> list[Choice]:
    choices: dict[str, Choice] = {}
    for provider in providers:
        if provider.type not in source.types:
            continue
        if provider.type == source.own_licence and not provider.is_register:
            # the department that would be asked is the one that decides
            continue
        kind = domain.DEPARTMENT
        if not provider.is_department:
            kind = domain.ORGANISATION
            if not agreement_commands.allowed_for(tx.session, provider.owner, provider.type, item, tx.now):
                continue
        way: Way = "register" if provider.is_register else "request"
        choice = Choice(way, provider.type, kind, provider.owner, gives_list=_gives_list(provider))
        choices.setdefault(choice.id, choice)
    return list(choices.values())


def find_best(choices: Sequence[Choice]) -> Choice | None:
    """Only the holder knows which of several certificates an application is about."""
    if not choices or sum(choice.way == "certificate" for choice in choices) > 1:
        return None
    return choices[0]


def describe_choices(tx: Transaction, choices: Sequence[Choice]) -> list[ChoiceView]:
    best = find_best(choices)
    described: list[ChoiceView] = [
        {
            "id": choice.id,
            "way": choice.way,
            "is_best": choice is best,
            "paper": choice.paper,
            "paper_name": views.document_kind_name(choice.paper, tx.catalogue),
            "source": choice.source,
            "source_name": views.name_register(choice.paper, tx.catalogue) if choice.way == "register" else None,
            "fields": dict(choice.content.fields),
            "labels": views.list_labels(choice.paper, tx.catalogue, choice.content.fields),
        }
        for choice in choices
    ]
    for choice, view in zip(choices, described, strict=True):
        if choice.gives_list:
            view["gives_list"] = True
    return described


def _iterate_fitting(
    tx: Transaction, held: Iterable[tuple[Result, ResultContent]], source: Source, form: Mapping[str, Any]
) -> Iterator[Choice]:
    for result, stated in held:
        if result.paper not in source.types or stated.is_lost or holder.has_beneficiary(result.company):
            continue
        if result.paper == source.own_licence:
            # the applicant has said that the one which they mean is on paper
            continue
        keys = {}
        if not is_company(result.holder):
            fields = find_holder_fields(tx.item(result.item, result.item_version).description)
            keys = {key: str(stated.fields[name]) for key, name in fields.items() if name in stated.fields}
        content = Content(
            keys, {domain.RESULT_NUMBER: result.document_number, **results.select_proved(tx, result, stated)}
        )
        # people also hold the certificates for which they have applied in the name of a parent or a child
        if fits(source, form, content):
            yield Choice("certificate", result.paper, domain.DEPARTMENT, result.department, result, content)
