"""In whose name the account of a payment is, and in whose name it should be.

OneHall cannot ask a bank. A bank rejects a transfer under a wrong name, so the payment table states the expected one.
"""

from __future__ import annotations

import re
from typing import Final

from chassis.domain.name_comparison import is_same_name
from onehall.contracts.actors import is_company
from services.cases.catalogue import applicant_facts as facts
from services.cases.core.for_whom.domain import Relation
from services.cases.core.holdings.subject import Subject
from services.cases.core.store import LoadedCase

_TITLE_OF_HOLDER: Final = re.compile("(?<![商用客])户名称?$|(?:开户|持卡|收款)人(?:姓名|名称)?$")


def is_in_other_name(subject: Subject, found: LoadedCase) -> bool:
    """Return whether the application says that the account is not the applicant's."""
    holder = _find_stated_holder(subject)
    if holder is None:
        return False
    company = _find_company_name(subject, found)
    if company and _is_for_company(subject, found):
        return not is_same_name(holder, company)
    applicant = subject.form_applicant
    if applicant is None or subject.has_other_in_form:
        # such a form lacks the name of whoever has applied, so any further name may be theirs
        return any(is_same_name(holder, person.name) for person in subject.list_others())
    if is_company(found.case.applicant):
        # the company's name is unknown, but it is not that of its handler
        return is_same_name(holder, applicant.name)
    return not any(is_same_name(holder, name) for name in (applicant.name, company) if name)


def find_expected_holder(subject: Subject, found: LoadedCase) -> str | None:
    """Return None if the money may go to either of two parties, such as a child or its parent."""
    if subject.relation is Relation.EMPLOYEE:
        return None
    if _is_for_company(subject, found):
        return _find_company_name(subject, found)
    applicant = subject.form_applicant
    if applicant is None or subject.is_somebody_else:
        return None
    return applicant.name


def _find_stated_holder(subject: Subject) -> str | None:
    """A form's own question is recognised by its title. That is a guess, so it may only cause a warning."""
    account = subject.account
    if account is None:
        return None
    if account.holder:
        return account.holder
    answers = []
    for name, question in subject.item.form.questions.items():
        answer = subject.answers.get(name)
        if isinstance(answer, str) and _TITLE_OF_HOLDER.search(question.schema["x-title"].get("zh-Hans", "")):
            answers.append(answer)
    return answers[0] if len(answers) == 1 else None


def _is_for_company(subject: Subject, found: LoadedCase) -> bool:
    if is_company(found.case.applicant) or found.company:
        return True
    return bool(subject.item.description["audience"] == "organisation")


def _find_company_name(subject: Subject, found: LoadedCase) -> str | None:
    if found.company:
        return found.company.name
    return facts.find_answer(subject.item.description["form"], subject.answers, facts.COMPANY_NAME)
