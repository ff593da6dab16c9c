"""Every view has the same tasks of a case, and a member sees those of all their companies."""

import uuid
from dataclasses import replace

import pytest
from sqlalchemy import text

from onehall.contracts.actors import Actor, Mandate
from onehall.contracts.errors import NotPermitted
from services.cases.casework import case_actions, case_file
from services.cases.casework.applicant_questions.commands import ask_applicant
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.source.compiler import compile_item
from services.cases.filing.drafts.commands import begin_draft
from services.cases.lists.my_cases.at_counter import get_counter
from services.cases.lists.my_cases.queries import MAX_OF_COMPANIES, get_overview, list_by_state
from services.cases.lists.my_cases.todos import get_task_counts
from tests.support.cases.draft_filing import submit_draft
from tests.support.cases.transactions import opened
from tests.support.checks.sql_counter import counting

COMPANY = {"name": "青竹餐饮有限公司", "credit_code": "91350100M000100Y43", "address": "青竹路1号"}
ACCOUNT = {
    "name": "李桂芳",
    "documents": [["id_number", "11010519491231002X"]],
    "company": COMPANY | {"representative": None, "is_deregistered": False},
}
SOURCE = {
    "code": "signs",
    "name": "招牌许可",
    "department": "market-regulation",
    "region": "511602",
    "audience": "organisation",
    "promised_days": 5,
    "statutory_days": 10,
    "fee": 0,
    "applicant": ["company_name", "credit_code"],
}
CATALOGUE = Catalogue([ServiceItem(compile_item(SOURCE, "signs", online=True))])
OFFICER = Actor("officer-1", "web", roles=("officer",), department="market-regulation", scopes=("cases",))
ACCOUNTANT = Actor("accountant", "web", scopes=("cases",))


@pytest.fixture
def do(cases_database):

    def run(actor, command, *args, **kwargs):
        with opened(cases_database, actor=actor, catalogue=CATALOGUE) as tx:
            return command(tx, *args, **kwargs)

    return run


def file_case(do):
    """Return a new company and the number of its case."""
    company = Actor(f"company:{uuid.uuid4()}", "web", scopes=("cases",), act=ACCOUNTANT.subject, acr=2)
    draft = str(uuid.uuid4())
    do(company, begin_draft, draft, "signs", ACCOUNT, {})
    return company, do(company, submit_draft, draft)["number"]


def request_correction(do, number):
    details = {"confirmed": ["nothing-listed"]}
    return do(OFFICER, case_actions.act_on_case, number, "request_correction", note="sign it", details=details)


def scope(company, *items):
    return {"company": company.subject, "items": list(items)}


def test_a_correction_hides_no_question_and_both_end_with_the_case(do):
    company, number = file_case(do)
    due_on = request_correction(do, number)["answer_by"]
    do(OFFICER, ask_applicant, number, "门牌号是多少？")
    expected = [("correct", due_on), ("question", None)]
    assert [(task["kind"], task["due_on"]) for task in do(company, case_file.get_case, number)["tasks"]] == expected
    of_member = do(ACCOUNTANT, list_by_state, [scope(company)])["companies"]
    for listed in (do(company, list_by_state), of_member):
        assert [(todo["kind"], todo["on"]) for todo in listed["waiting"]] == expected
    assert of_member["counts"] == {company.subject: 1}
    at_counter = replace(company, client="hall", channel="hall", act="clerk-1", acr=3)
    assert [entry["next"] for entry in do(at_counter, get_counter)] == ["correct", "answer"]
    assert do(company, case_actions.act_on_case, number, "withdraw")["tasks"] == []
    assert do(ACCOUNTANT, get_task_counts, [scope(company)]) == {}


def test_rights_in_one_company_do_not_count_in_another(do):
    covered, limited, foreign, idle = (file_case(do) for _ in range(4))
    for _, number in (covered, limited, foreign):
        request_correction(do, number)
    scopes = [scope(covered[0], "signs"), scope(limited[0], "tax"), scope(idle[0])]
    found = do(ACCOUNTANT, get_overview, None, companies=scopes)["companies"]
    assert [todo["number"] for todo in found["waiting"]] == [covered[1]]
    assert found["counts"] == {covered[0].subject: 1}


@pytest.mark.parametrize(("item", "kinds"), [("signs", ["evidence"]), ("tax", [])])
def test_a_fetched_document_waits_for_the_handler_of_its_service(do, item, kinds):
    company, number = file_case(do)
    provided = text(
        "INSERT INTO evidence (id, number, document, paper, source_kind, source, applicant, item, status, sequence,"
        " asks, was_late) SELECT gen_random_uuid(), number, 'licence', 'company-licence', 'department', department,"
        " applicant, item, 'provided', 1, 1, false FROM cases WHERE number = :number"
    )
    do(company, lambda tx: tx.session.execute(provided, {"number": number}))
    on_own_page = do(ACCOUNTANT, list_by_state, [scope(company, item)])["companies"]
    while_acting = do(replace(company, mandate=Mandate(items=(item,))), list_by_state)
    for listed in (on_own_page, while_acting):
        assert [todo["kind"] for todo in listed["waiting"]] == kinds


def test_many_companies_cost_as_much_as_one_and_the_deadline_comes_first(do, cases_database):
    filed = [file_case(do) for _ in range(MAX_OF_COMPANIES + 1)]
    for _, number in filed[:-1]:
        do(OFFICER, ask_applicant, number, "门牌号是多少？")
    urgent = request_correction(do, filed[-1][1])["number"]
    scopes = [scope(company) for company, _ in filed]
    do(ACCOUNTANT, get_overview, None, companies=scopes)
    costs = []
    for companies in ([], scopes[-1:], scopes):
        with counting(cases_database) as statements:
            overview = do(ACCOUNTANT, get_overview, None, companies=companies)
        costs.append(len(statements))
    assert costs == [1, 3, 3]
    found = overview["companies"]
    assert found["waiting"][0]["number"] == urgent
    assert len(found["waiting"]) == MAX_OF_COMPANIES
    assert len(found["counts"]) == len(filed)


def test_an_agents_home_page_can_count_the_tasks_of_seven_principals(do):
    filed = [file_case(do) for _ in range(7)]
    for _, number in filed:
        do(OFFICER, ask_applicant, number, "门牌号是多少？")
    principals = [{"account": principal.subject, "items": [], "case": None} for principal, _ in filed]
    tasks = do(ACCOUNTANT, get_overview, None, relatives=principals)["family"]
    assert {task["number"] for task in tasks} == {number for _, number in filed}


@pytest.mark.parametrize(("client", "account"), [("web", "another-person"), ("tax-software", "company:1")])
def test_only_our_pages_ask_and_only_for_companies(do, client, account):
    with pytest.raises(NotPermitted):
        do(replace(ACCOUNTANT, client=client), get_task_counts, [{"company": account, "items": []}])
