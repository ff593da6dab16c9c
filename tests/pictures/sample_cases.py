"""The citizen's cases that the pictures show."""

from __future__ import annotations

from io import BytesIO

from PIL import Image, ImageDraw, ImageFont

from cli.demo.stories import ITEM
from onehall.contracts.id_numbers import with_check_digit
from tests.pictures.camera import Camera
from tests.support.factories.demo_users import People
from tests.support.servers.processes import wait_until


def file_cases(camera: Camera, people: People) -> dict[str, str]:
    """Return what the pictures' paths name: the numbers of three cases, and the id of a draft."""
    home = {
        "registered_address": camera.pick("1 Renmin Road, Nanchong", "四川省南充市顺庆区人民中路1号"),
        "current_address": camera.pick("2 Siyuan Avenue, Guang'an", "四川省广安市广安区思源大道2号"),
        "lived_here_since": people.example(ITEM)["lived_here_since"],
        "ground": "employment",
        "employer_or_school": camera.pick("Guang'an Foods Ltd", "广安区实验食品有限公司"),
    }
    # the names tell the cases apart in lists
    holders = {
        "rated": camera.pick("Zhang Xiaolan", "张晓兰"),
        "open": camera.pick("Chen Wei", "陈伟"),
        "correctable": camera.pick("Chen Jing", "陈静"),
    }
    numbers = {}
    for serial, (kind, name) in enumerate(holders.items()):
        holder = {"full_name": name, "id_number": with_check_digit(f"1101011890123190{serial}")}
        filed = people.file(form=people.example(ITEM) | home | holder, for_whom={"relation": "adult"})
        numbers[kind] = filed.raise_for_status().json()["number"]
    _hand_in(people, numbers["open"])
    note = camera.pick("The contract is missing its last page.", "劳动合同缺少最后一页。")
    missing = [{"document": "ground-proof"}]
    people.act("clerk", numbers["correctable"], "request_correction", note=note, missing=missing).raise_for_status()
    draft = people.sign_in("citizen").post("/api/v1/drafts", json={"item": ITEM, "form": home, "prefill": True})
    numbers["draft"] = draft.raise_for_status().json()["id"]
    people.close(numbers["rated"])
    wait_until("the case can be rated", lambda: people.rate(numbers["rated"]).is_success)
    return numbers


def _hand_in(people: People, number: str) -> None:
    titles = {"identity-card": "RESIDENT IDENTITY CARD", "photo": "PHOTO", "ground-proof": "CONTRACT"}
    for document, title in titles.items():
        files = {"file": (f"{document}.jpg", _draw_scan(title))}
        path = f"/api/v1/cases/{number}/documents"
        people.sign_in("citizen").post(path, data={"document": document}, files=files).raise_for_status()


def _draw_scan(title: str) -> bytes:
    scan = Image.new("RGB", (1000, 640), (226, 219, 203))
    text = f"{title}\n\nChen Wei\n\nSpecimen"
    ImageDraw.Draw(scan).text((70, 80), text, fill=(40, 40, 40), font=ImageFont.load_default(48))
    file = BytesIO()
    scan.save(file, "JPEG")
    return file.getvalue()
