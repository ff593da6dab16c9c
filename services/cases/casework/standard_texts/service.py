"""The entrypoints of standard texts."""

from __future__ import annotations

from chassis.domain.responses.casework import AnswerChoices, DepartmentChoice
from chassis.runtime.rpc import rpc
from services.cases.casework.standard_texts import commands, queries
from services.cases.catalogue import listing
from services.cases.catalogue.in_memory import Filter
from services.cases.core.base import CasesBase, rpc_in_transaction


class StandardTextEntrypoints(CasesBase):
    list_standard_texts = rpc_in_transaction(queries.list_texts)
    get_standard_text = rpc_in_transaction(queries.get_text)

    @rpc
    def get_answer_choices(self, language: str | None = None, writer: str | None = None) -> AnswerChoices:
        """Return what officers can choose when they answer a message: standard texts, and departments to which they can
        pass it on.

        `language` is the officer's, and `writer` is the language of the person who wrote the message.
        """
        items = listing.list_items(self.catalogue, None, Filter(), None, 1, True)
        with self.transaction() as tx:
            texts = queries.list_for_answer(tx, language, writer)
        departments = [DepartmentChoice(code=each["code"], name=each["name"]) for each in items["facets"]["department"]]
        return AnswerChoices(texts=texts, departments=departments)

    add_standard_text = rpc_in_transaction(commands.add_text)
    change_standard_text = rpc_in_transaction(commands.change_text)
    remove_standard_text = rpc_in_transaction(commands.remove_text)
