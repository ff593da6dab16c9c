"""The counter's form has a group's question and its materials on one page, so the answer can make one of them due."""

from gateway.i18n import CATALOGUES
from onehall.contracts.questions import conditional_documents
from services.cases.catalogue.additions.model import Additions
from services.cases.catalogue.links.model import Links
from services.cases.catalogue.source.compiler import compile_item
from tests.support.gateway.applicant_client import KEY, FakeDraft
from tests.support.gateway.channels import visiting
from tests.support.gateway.item_editing import PageForm

URL = f"/hall/visit/drafts/{KEY}/form"
SOURCE = {"code": "move", "name": "档案转出", "department": "agriculture", "region": "511602", "generated": True}
SOURCE |= {"promised_days": 3, "statutory_days": 9, "documents": {"letter": "调动函", "judgment": "判决书"}}
LINKS = Links(additions={"move": Additions(alternatives=[["letter", "judgment"]])}, may_add=True)
ITEM = compile_item(SOURCE, "move", online=True, links=LINKS) | {"version": 1}
QUESTION = next(name for name, question in ITEM["form"]["properties"].items() if "letter" in question.get("enum", ()))


def press_enter(**typed):
    _, counter = visiting(**FakeDraft(conditional_documents.resolve(ITEM, {})).answers)
    fields = PageForm(counter.get(URL).text, "application").fields
    return counter.post(URL, data=fields | typed, headers={"Accept-Language": "en"}).text


def test_the_clerk_is_asked_for_the_chosen_material_unless_they_have_seen_it():
    message = CATALOGUES["en"]("situation.more-documents")
    assert message in press_enter(**{QUESTION: "judgment"})
    assert message not in press_enter(**{QUESTION: "judgment"}, seen="judgment")
    assert message not in press_enter(**{QUESTION: "none"})
