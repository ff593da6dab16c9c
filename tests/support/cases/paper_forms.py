"""A department whose editors turn blanks into questions."""

import hashlib
import uuid

from chassis.domain.paper_forms.proposal import Proposal
from onehall.contracts.actors import Actor
from tests.support.cases.driver import LiveDriver
from tests.support.cases.linking import OPERATOR, PERSON, guide

EDITOR = Actor("eve", "web", roles=("officer", "editor"), department="agriculture")
REVIEWER = Actor("rex", "web", roles=("officer",), department="agriculture")
FORM = "m-0"
QUESTIONS = {"who": {"title": "姓名", "known": "name"}, "pond": {"title": "池塘位置"}}


def make_proposal(questions=QUESTIONS, signer="applicant", seal="office", opinion="office", **more):
    """The applicant's part has a paragraph for each question and a signature. The `opinion` has a `seal`."""
    codes = [*questions, "verdict"]
    last = len(codes)
    layout = {
        "blank": {"blocks": [{"id": number, "text": "____"} for number in range(last + 2)]},
        "slots": [{"span": {"paragraph": number}, "question": code} for number, code in enumerate(codes, 1)],
        "signatures": [
            {"span": {"paragraph": 0}, "label": "签字", "signer": signer},
            {"span": {"paragraph": last + 1}, "label": "盖章", "signer": seal},
        ],
    }
    parts = [
        {"code": "main", "title": "养殖情况", "paragraphs": list(range(last))},
        {"code": "opinion", "title": "审核意见", "paragraphs": [last, last + 1], "use": opinion},
    ]
    asked = [{"code": code, "part": "main", "source": source} for code, source in questions.items()]
    asked.append({"code": "verdict", "part": "opinion", "source": {"title": "意见"}})
    return Proposal(title="养殖申请表", layout=layout, parts=parts, questions=asked, **more).model_dump(mode="json")


def make_guide(*materials, **more):
    return guide(f"s{uuid.uuid4().hex[:10]}", "养殖登记", *(materials or ["养殖申请表"])) | more


class FormDriver(LiveDriver):
    def __init__(self, database):
        super().__init__(database, PERSON)

    def call(self, entrypoint, /, *arguments, **options):
        self.refresh()
        return super().call(entrypoint, *arguments, **options)

    def attach(self, *guides, document=FORM, file=None):
        """Give these services one blank, by default a new one, and return its hash."""
        file = file or hashlib.sha256(uuid.uuid4().bytes).hexdigest()
        for source in guides:
            slot = (source["code"], document, "blank")
            upload = self.call("begin_blank_form", *slot, "表.doc", actor=OPERATOR)["id"]
            stored = {"part": f"{0:012}-{file[:16]}", "length": 1, "media_type": "application/msword", "sha256": file}
            self.call("attach_blank_form", *slot, upload, stored, actor=OPERATOR)
        return file

    def form(self, file, actor=EDITOR):
        return self.call("get_paper_form", file, actor=actor)

    def save(self, file, proposal=None, actor=EDITOR):
        revision = self.form(file, actor)["revision"]
        return self.call("save_paper_form", file, revision, proposal or make_proposal(), actor=actor)

    def review(self, file, action, actor=EDITOR, reason=""):
        shown = self.form(file, actor)
        items = [service["item"] for service in shown["services"]]
        return self.call("review_paper_form", file, action, shown["revision"], items, reason, actor=actor)

    def publish_form(self, file, proposal=None):
        self.save(file, proposal)
        submitted = self.review(file, "submit")
        assert submitted["state"] == "submitted", (submitted["problems"], submitted["services"])
        return self.review(file, "approve", REVIEWER)
