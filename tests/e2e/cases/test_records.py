"""A person looks up their record and takes a proof, in every channel, with the demo's sample register."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Iterator

import httpx2
import pytest
from playwright.sync_api import expect

from gateway.i18n import CATALOGUES
from services.identity.demo import PARTICULARS
from tests.harness.variants import long
from tests.support.browsers.page_client import browsing, text_of
from tests.support.checks import accessibility
from tests.support.checks.pdf_signatures import checked
from tests.support.e2e.pages import base, browser, open_signed_in, visiting  # noqa: F401 - two are fixtures
from tests.support.e2e.records import look_up, open_record, records_api
from tests.support.servers.processes import wait_until

pytestmark = pytest.mark.slow

t = CATALOGUES["en"]
NAME = "唐建华"
ID_NUMBER = str(PARTICULARS["owner"].id_number)


@pytest.fixture(scope="module")
def owner(issuer: str) -> Iterator[httpx2.Client]:
    with browsing(issuer, "owner") as client:
        yield client


def list_amounts(page: httpx2.Response) -> list[str]:
    return re.findall(r'data-format="amount">([^<]+)<', page.text)


@pytest.mark.parametrize("prefix", ["", long("/app")])
def test_a_proof_shows_the_record_to_others_until_it_is_revoked(owner, issuer, prefix) -> None:
    owner.get(f"{prefix}/records").raise_for_status()
    tile = f"{prefix}/records/provident-fund"
    assert f'formaction="{tile}"' in owner.get(f"{prefix}/").text
    assert f'action="{tile}"' in owner.get(f"{prefix}/items/view-provident-fund").text
    record = open_record(owner, tile)
    assert t("record.invented") in text_of(record)
    assert record.headers["cache-control"] == "no-store"
    assert len(list_amounts(record)) > 10

    proof = owner.post(record.url, data={"shows_values": "1"})
    assert owner.post(record.url).url == proof.url
    assert proof.url.path in owner.get(f"{prefix}/proofs").text
    assert proof.url.path.rpartition("/")[2] in owner.get("/account/data.json").text
    assert f"{proof.url.path.removeprefix(prefix)}/document" in owner.get("/account/data/files?part=proofs").text
    [link] = re.findall(r'href="(/verify/[^"]+)"', proof.text)
    with browsing(issuer) as anybody:
        verified = anybody.get(link)
        assert list_amounts(verified) == list_amounts(record)
        assert NAME not in verified.text
        assert ID_NUMBER not in verified.text

        owner.post(f"{proof.url.path}/revoke", data={"sure": "yes"}).raise_for_status()
        revoked = anybody.get(link)
    assert t("verify.is-revoked") in text_of(revoked)
    assert list_amounts(revoked) == []
    assert t("proof.ended") in text_of(owner.get(f"{proof.url.path}/document"))


def test_the_api_gives_a_sealed_proof_and_files_no_case(issuer, platform, tmp_path) -> None:
    with records_api(issuer) as api:
        before = [api.get(f"/api/v1/{kind}").json()["items"] for kind in ("cases", "certificates")]
        enquiry = look_up(api, "social-insurance")
        issued = api.post("/api/v1/proofs", json={"enquiry": enquiry["id"]}).raise_for_status()
        url = issued.headers["location"]
        wait_until("the proof is sealed", lambda: api.get(url).json()["seal"] == "sealed")
        document = api.get(f"{url}/document").raise_for_status().content
        verified = httpx2.get(f"{issuer}/api/v1/verify/{issued.json()['code']}").json()
        assert [api.get(f"/api/v1/{kind}").json()["items"] for kind in ("cases", "certificates")] == before

        api.post(f"{url}/revocation").raise_for_status()
        assert api.get(f"{url}/document").status_code == 409
    assert "Total document signed" in checked(document, platform.state.seals, tmp_path)
    assert verified["documents"] == [{"language": "zh-Hans", "sha256": hashlib.sha256(document).hexdigest()}]
    assert verified["proof"]["record"] is None


@pytest.mark.no_retry
def test_the_api_needs_the_scope_and_level_3(issuer) -> None:
    new = {"type": "social-insurance"}
    with records_api(issuer, "owner", "app") as other_client, records_api(issuer, "citizen") as unverified:
        assert "insufficient_scope" in other_client.post("/api/v1/enquiries", json=new).headers["www-authenticate"]
        refused = unverified.post("/api/v1/enquiries", json=new)
    assert "insufficient_user_authentication" in refused.headers["www-authenticate"]


@pytest.mark.no_retry
def test_a_kiosk_prints_the_proof_and_shows_the_next_person_nothing(owner, issuer) -> None:
    with browsing(issuer) as kiosk, browsing(issuer, "citizen") as next_person:
        assert 'href="/kiosk/records"' in kiosk.get("/kiosk/").text
        sign_in_at(kiosk, owner)
        record = open_record(kiosk, "/kiosk/records/medical-insurance")
        assert list_amounts(record)
        assert NAME not in record.text
        printed = kiosk.post(record.url)
        # only sealed pages are JPEGs
        assert 'src="data:image/jpeg' in printed.text

        kiosk.post("/kiosk/end")
        assert kiosk.get(record.url).url.path == "/kiosk/sign-in"
        sign_in_at(kiosk, next_person)
        for response in (kiosk.get(record.url), kiosk.post(record.url), kiosk.post(printed.url)):
            assert response.is_client_error
            assert list_amounts(response) == []


def sign_in_at(kiosk: httpx2.Client, phone: httpx2.Client) -> None:
    code = re.findall(r"[B-Z]{4}-[B-Z]{4}", kiosk.post("/kiosk/start").text)[0]
    phone.get("/device", params={"user_code": code}).raise_for_status()
    phone.post("/device", data={"user_code": code, "decision": "allow"}).raise_for_status()
    kiosk.get("/kiosk/wait").raise_for_status()


@pytest.mark.no_retry
def test_a_clerk_looks_only_if_the_department_allows_it_and_is_counted(issuer) -> None:
    switch = "/department/registers/social-insurance/counter"
    tile = "/hall/visit/records/social-insurance"
    with browsing(issuer, "clerk", "/hall/") as clerk, browsing(issuer, "supervisor2") as supervisor:
        clerk.post("/hall/visits", data={"id_number": ID_NUMBER}).raise_for_status()
        assert t("registers.not-allowed") in text_of(supervisor.post(switch, data={"_switch": "off"}))
        assert t("registers.switch-risk") in text_of(supervisor.post(switch, data={"_switch": "on"}))
        assert 'data-state="counter-off"' in clerk.post(tile).text

        supervisor.post(switch, data={"_switch": "on", "sure": "yes"}).raise_for_status()
        wait_until("the tile is shown", lambda: tile in clerk.get("/hall/visit/").text)
        record = open_record(clerk, tile)
        assert list_amounts(record)
        assert clerk.get(f"{clerk.post(record.url).url.path}/document").content.startswith(b"%PDF")
        clerk.post("/hall/visit/end")
        assert list_amounts(clerk.get(record.url)) == []
        assert supervisor.get("/auditor/enquiries").status_code == 403
    with browsing(issuer, "auditor") as auditor:
        assert "王芳" in text_of(auditor.get("/auditor/enquiries"))


@pytest.mark.long
@pytest.mark.parametrize("language", ["zh-Hans", "en"])
def test_one_press_shows_the_record_and_another_downloads_its_proof(browser, base, language) -> None:  # noqa: F811
    translate = CATALOGUES[language]
    with visiting(browser, base, language) as page:
        open_signed_in(page, "/login/start?next=/", "owner")
        page.locator('button[formaction="/records/social-insurance"]').click()
        expect(page.locator("main")).to_contain_text(translate("record.invented"))
        accessibility.require_for_everybody(page, language)
        with page.expect_download() as started:
            page.get_by_role("button", name=translate("proof.get-sealed")).click()
        assert started.value.path().read_bytes().startswith(b"%PDF")
        accessibility.require_for_everybody(page, language)
