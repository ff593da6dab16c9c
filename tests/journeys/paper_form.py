"""The office's form of the service `filled`, which staff turn into questions on their pages."""

from __future__ import annotations

from tests.journeys.city import City
from tests.journeys.model import Journey
from tests.support.e2e.form_editor import FORMS, attach_blank
from tests.support.servers.processes import wait_until
from tests.support.word_blanks import docx, gap, paragraph, table

FORM_NAME = "电梯停用申请表"
QUESTION_TITLE = "电梯位置"
SIGNATURE = "申请人签名："
SEAL = "登记机关（盖章）："


def publish_form(city: City, code: str) -> None:
    """The blank has the service's code, because services with the same file share one review."""
    fields = table(["姓名", ""], ["身份证号码", ""], [QUESTION_TITLE, ""], widths=[120, 300])
    blank = docx(FORM_NAME, fields, paragraph(SIGNATURE, gap()), paragraph(SEAL, gap()), code)
    editor = city.editor
    wait_until("the guide is there", lambda: editor.get(f"/department/items/{code}/forms").status == 200)
    url = f"{FORMS}/{attach_blank(editor.http, code, blank)}"
    form = editor.post(f"{url}/read").form(url)
    places = (name for name in form.fields if name.endswith(".signer"))
    signers = dict(zip(places, ("applicant", "office"), strict=True))
    review = editor.submit(form, signers | {"do": "submit"})
    editor.submit(review.form("/review"), {"do": "submit"}).require_ok()
    city.desk.submit(city.desk.open(f"{url}/review").form("/review"), {"do": "approve"}).require_ok()
    wait_until("the service asks it", lambda: QUESTION_TITLE in city.staff_api.get(f"/items/{code}").text)


def find_question(journey: Journey) -> str:
    """Return the code that the platform has given to the form's only question that the service did not ask before."""
    (document,) = journey.city.staff_api.read(f"/items/{journey.item.code}")["documents"]
    (question,) = document["questions"]
    return str(question)
