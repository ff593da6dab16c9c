"""Lays a department's additions, and the choice "none of these", over one region's source.

This runs at every compilation. What no longer fits an imported guide is left out, so that the import goes on. What the
source says itself wins.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any

from chassis.domain.responses.item_editing import MAX_DOCUMENTS, Source
from onehall.contracts.files import PICTURES
from onehall.contracts.questions.conditional_documents import INDEPENDENT
from onehall.contracts.questions.conditional_documents import QUESTION as SITUATION
from services.cases.catalogue.additions.model import ADDED_PHOTO, NO_ADDITIONS, Additions, ReadyForm
from services.cases.catalogue.document_kinds import shipped_types
from services.cases.catalogue.item_defaults import defaults
from services.cases.catalogue.links.model import Links
from services.cases.catalogue.no_situation import EXPLANATION, NO_SITUATION_CODE, lacks_no_situation
from services.cases.catalogue.record_rules import TYPE_PREFIX
from services.cases.catalogue.source.alternatives_compiler import compile_group, count_most_together, list_demanded
from services.cases.catalogue.source.document_compiler import in_long_form
from services.cases.catalogue.source.paper_form_compiler import MergedForms, find_refusal, list_situations
from services.cases.catalogue.source.question_compiler import STATED_FACTS, list_holder, list_sections
from services.cases.catalogue.source.shorthands import Questions, expand
from services.cases.catalogue.subject_question import APPLICATION_TEXT
from services.cases.rules.online_forms import ADDED


def takes_additions(source: Mapping[str, Any]) -> bool:
    """A written form or layout has no place for further questions."""
    is_short = isinstance(source.get("documents", {}), dict) and source.get("applicant") is not False
    return is_short and not source.keys() & {"form", "layout", "parts"}


def list_differing_effects(source: Source) -> list[str]:
    """Return the effects of a source with its family, if they depend on the situation."""
    result = in_long_form(source.get("result", {}))
    if "situation_effects" not in result:
        return []
    return list(dict.fromkeys([result["effect"], *result["situation_effects"].values()]))


def list_lapsed(source: Source, additions: Additions, filled_online: Collection[str] = ()) -> list[str]:
    """Return the chosen materials that an import has renamed, removed or made unfit, and the rest of their groups."""
    lapsed = [code for code in additions.replaced if find_refusal(source, code)]
    if additions.photo not in ("", ADDED_PHOTO, *source.get("documents", ())):
        lapsed.append(additions.photo)
    uploads = set(source.get("documents", ()) if takes_additions(source) else ()).difference(filled_online)
    lapsed += [code for code in additions.optional if code not in uploads]
    for group in additions.alternatives:
        if not _is_intact(source, group, filled_online):
            lapsed += group
    return lapsed


def _is_intact(source: Source, group: list[str], taken: Collection[str]) -> bool:
    """An automatic approval must not pass because an applicant has chosen "none of these", or nothing."""
    if "automatic" in source or not takes_additions(source):
        return False
    return set(list_demanded(source)).difference(taken).issuperset(group) and count_most_together(source, group) > 1


def mark_independent(question: Mapping[str, Any]) -> dict[str, Any]:
    return {**question, "schema": {ADDED: True, INDEPENDENT: True}}


def merge_additions(source: Source, links: Links, forms: MergedForms) -> Source:
    """Return the source with its new situation and result. Sections and documents join those in `forms`."""
    if not links.may_add or not takes_additions(source):
        return source
    additions = links.additions.get(source["code"], NO_ADDITIONS)
    if additions == NO_ADDITIONS and not lacks_no_situation(source):
        return source
    return _Merger(source, additions, forms).merge()


class _Merger:
    def __init__(self, source: Source, additions: Additions, forms: MergedForms) -> None:
        self._source = dict(source)
        self._additions = additions
        self._forms = forms
        self._result = in_long_form(source.get("result", {}))
        self._documents = source.get("documents", {})
        self._standard = defaults()["additions"]

    def merge(self) -> Source:
        additions = self._additions
        questions: list[str] = []
        if additions.form:
            questions = self._add_form(additions.form)
        self._replace_materials(questions)
        if additions.photo and "photo" not in self._result:
            self._add_photo(additions.photo)
        if additions.by_post:
            self._add_post()
        if additions.relations:
            self._source.setdefault("relations", additions.relations)
        if lacks_no_situation(self._source):
            self._add_no_situation()
        self._make_optional()
        self._add_alternatives()
        if additions.is_about_applicant_only:
            self._result["is_about_applicant_only"] = True
        if self._forms.documents:
            self._source.setdefault("documents", {})
        return self._source | {"result": self._result}

    def _add_form(self, form: ReadyForm) -> list[str]:
        asks = form.select_questions(self._additions.omitted)
        if STATED_FACTS in self._source:
            # The family's own question would be optional on pages, too.
            self._source[STATED_FACTS] = [name for name in self._source[STATED_FACTS] if name not in asks]
        result = self._result
        stated = [name for name in form.result["fields"] if name in expand(asks)]
        self._state(stated)
        labels = {name: label for name, label in form.result.get("labels", {}).items() if name in stated}
        if labels:
            result["labels"] = labels | result.get("labels", {})
        # A name from the guide or the family may be that of a licence, for which a decision must not pass.
        if form.result.get("name_is_title") and not result.keys() & {"name", "code"}:
            result["name_is_title"] = True
        for key in form.result.keys() & {"name", "concerns"}:
            result.setdefault(key, form.result[key])
        self._add_rows(form)
        if form.record and self._has_room and self._source.get("audience") != "organisation":
            self._add_record(form.record, asks)
        added = self._add_section(form.section, asks)
        for name in asks.keys() & added:
            if counted := asks[name].get("counts_once"):
                rule = {"answers": [f"{name}.{counted['column']}"], "shared_as": counted["shared_as"]}
                self._source["counts_once"] = [*self._source.get("counts_once", ()), rule]
        return added

    def _add_record(self, record: Mapping[str, Any], asks: Questions) -> None:
        """It is asked of nobody. If a material is linked to the same record, the compiler joins the two."""
        code = TYPE_PREFIX + record["type"]
        if code in self._documents:
            return
        rule = {key: value for key, value in record.items() if key != "fills"}
        # a question of the source's own may mean something else, although it has the same name
        own = {name for _, section in list_sections(self._source) for name in section}
        if fills := {name: field for name, field in record.get("fills", {}).items() if name in asks.keys() - own}:
            rule["fills"] = fills
        self._forms.documents[code] = {
            "name": shipped_types()[code].name,
            "optional": True,
            "source": "department",
            "proofs": [code],
            "holder": "applicant",
            "record": rule,
        }

    def _add_rows(self, form: ReadyForm) -> None:
        result = self._result
        left_out = {*self._additions.omitted, *result.get("asks", ())}
        if result.keys() & {"code", "valid_months", "validity"}:
            # The licence's family or an editor has settled how long it is valid.
            left_out.update(("valid_from", "valid_until"))
        rows = _mark_added(form.rows, left_out)
        if rows and "granted" not in result:
            result["asks"] = result.get("asks", {}) | rows

    def _add_section(self, title: Mapping[str, str], asks: Questions) -> list[str]:
        """Return the names of the questions that the source did not have."""
        taken = {name for _, section in list_sections(self._source) for name in section}
        questions = _mark_added(asks, taken)
        sections = self._forms.sections
        if sections and sections[-1][0] == title["zh-Hans"]:
            sections[-1][1].update(questions)
        elif questions:
            sections.append((title["zh-Hans"], questions))
            self._source["translations"] = {title["zh-Hans"]: title} | self._source.get("translations", {})
        return list(questions)

    def _replace_materials(self, questions: list[str]) -> None:
        replaced = {}
        for code in self._additions.replaced:
            # A checked blank wins.
            if code not in self._forms.documents and not find_refusal(self._source, code):
                replaced[code] = in_long_form(self._documents[code])
        if replaced and not questions:
            request = self._standard["request"] | _join_conditions(replaced.values())
            questions = self._add_section(self._standard["request_section"], {APPLICATION_TEXT: request})
        for code, written in replaced.items():
            document = written | {"filled_online": True, "questions": questions}
            if code in self._additions.signed:
                document["signed_on_paper"] = True
            self._forms.documents[code] = document

    def _add_photo(self, code: str) -> None:
        if code == ADDED_PHOTO and self._has_room:
            # The upload depends on an added question, so API clients that know neither still file.
            self._add_section(self._standard["result_section"], self._standard["photo_question"])
            document = self._standard["photo"]
        elif code in self._documents and code not in self._forms.documents:
            document = in_long_form(self._documents[code])
        else:
            return
        self._forms.documents[code] = document | {"accept": list(PICTURES)}
        self._result |= {"photo": code, "photo_is_added": True}

    def _add_post(self) -> None:
        added = self._add_section(self._standard["result_section"], self._standard["post"])
        if "postal_address" in added and not self._result.get("electronic"):
            # A decision confirms where the paper goes. A certificate is shown to others.
            self._state(["postal_address"])

    def _state(self, questions: list[str]) -> None:
        stated = self._result.get("fields", list_holder(self._source))
        self._result["fields"] = list(dict.fromkeys([*stated, *questions]))

    def _add_no_situation(self) -> None:
        if effects := list_differing_effects(self._source):
            effect = self._additions.other_effect
            if effect not in effects:
                return
            self._result["situation_effects"] = self._result["situation_effects"] | {NO_SITUATION_CODE: effect}
        standard = self._standard["no_situation"]
        condition = {"if": {SITUATION: [NO_SITUATION_CODE]}}
        choice = {"code": NO_SITUATION_CODE, "name": standard["name"]}
        self._source["situations"] = [*self._source["situations"], choice]
        self._forms.beside_situation[EXPLANATION] = standard["explanation"] | condition
        if self._has_room:
            self._forms.documents["situation-evidence"] = standard["upload"] | condition

    def _make_optional(self) -> None:
        for code in list_demanded(self._source):
            if code in self._additions.optional and code not in self._forms.documents:
                written = in_long_form(self._documents[code])
                written.pop("required", None)
                written.pop("may_follow", None)
                written.pop("may_be_absent", None)
                self._forms.documents[code] = written | {"optional": True}

    def _add_alternatives(self) -> None:
        for number, group in enumerate(self._additions.alternatives, 1):
            if _is_intact(self._source, group, self._forms.documents):
                compiled = compile_group(self._source, group, number)
                questions = {name: mark_independent(asked) for name, asked in compiled.questions.items()}
                self._add_section(self._standard["one_of"]["section"], questions)
                self._forms.documents |= compiled.documents

    @property
    def _has_room(self) -> bool:
        return len(self._documents | self._forms.documents) < MAX_DOCUMENTS


def _mark_added(asks: Questions, left_out: Collection[str]) -> Questions:
    marked = {}
    for name, question in expand(asks).items():
        if name not in left_out:
            marked[name] = question | {"schema": question.get("schema", {}) | {ADDED: True}}
    return marked


def _join_conditions(documents: Collection[Mapping[str, Any]]) -> dict[str, Any]:
    """Return the keys that ask a question in all situations which need one of these documents."""
    situations: set[str] = set()
    for document in documents:
        own = list_situations(document)
        if not own:
            return {}
        situations |= own
    return {"if": {SITUATION: sorted(situations)}}
