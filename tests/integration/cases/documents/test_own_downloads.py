"""The page "My files" links what its owner may read, and every link opens for them alone."""

import re

from tests.support.cases.result_drafts import CHINESE, Office, service
from tests.support.factories.sample_files import PDF
from tests.support.gateway.fakes import web_session

STALL = service(
    "stall", name="摊位设置许可", kind="licence", documents={"lease": {"name": "租赁合同", "required": False}}
)


def list_links(office):
    office.rpc.answers["rating.list_own_ratings"] = {}
    office.rpc.answers["identity.get_web_session"] = web_session(sub=office.citizen.subject)
    office.client.cookies.set("onehall_web", office.citizen.subject)
    page = office.client.get("/account/data/files", headers=CHINESE).raise_for_status().text
    return re.findall(r'href="(/(?:cases|documents)/[^"]+)"', page)


def test_result_notice_and_upload_open_for_their_owner_alone(cases_database):
    office = Office(cases_database, [STALL])
    office.sub = office.citizen.subject
    number = office.apply("stall")
    upload = office.send(PDF, f"cases/{number}", document="lease").raise_for_status().json()["id"]
    office.act(number, "accept")
    office.act(number, "approve")

    links = result, notice, lease = list_links(office)
    assert (result, lease) == (f"/cases/{number}/result", f"/documents/{upload}")
    assert f"{result}.pdf" in office.client.get(result).text
    assert office.client.get(notice).content.startswith(b"%PDF")
    assert office.client.get(lease).content == PDF
    assert office.call("get_result", number)["downloads"] == [], "listing a result does not deliver it"

    office.become("李小梅")
    assert list_links(office) == []
    assert [office.client.get(link).status_code for link in links] == [404, 404, 404]
