"""A bulletin on a running platform, from an officer's form to the feed that everybody reads."""

import json
import re
import uuid
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime
from urllib.parse import quote
from xml.etree import ElementTree

import httpx2
import pytest

from chassis.db.database import Database
from cli.demo.stories import ITEM, PASSWORD
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import ItemChanged
from services.notify.bulletins import commands
from tests.support.factories.sample_files import PDF, picture
from tests.support.factories.videos import track, video
from tests.support.servers.processes import wait_until

ATOM = "{http://www.w3.org/2005/Atom}"
PATH = "/department/bulletins"


@pytest.fixture(scope="module")
def base(platform):
    return platform.environment["ONEHALL_BASE_URL"]


@contextmanager
def browsing(base, username=None) -> Iterator[httpx2.Client]:
    headers = {"Accept": "text/html", "Accept-Language": "en"}
    with httpx2.Client(base_url=base, headers=headers, follow_redirects=True) as browser:
        # the account's own language may be another one
        browser.cookies.set("onehall_language", "en")
        if username:
            login = browser.get(f"/login/start?next={PATH}")
            there = browser.post(str(login.url), data={"username": username, "password": PASSWORD})
            assert there.url.path == PATH, there.url
        yield browser


@pytest.fixture(scope="module")
def author(base):
    with browsing(base, "officer") as browser:
        yield browser


@pytest.fixture(scope="module")
def supervisor(base):
    with browsing(base, "supervisor") as browser:
        yield browser


@pytest.fixture(scope="module")
def reader(base):
    with browsing(base) as browser:
        yield browser


def write(browser, **typed):
    """Send the form of a new bulletin. Return the response, which is the preview if nothing is wrong."""
    form = browser.get(f"{PATH}/new")
    path = re.search(rf'action="({PATH}/[0-9a-f-]+/edit)"', form.text)[1]
    defaults = {"revision": "0", "kind": "policy", "title-en": "Free buses", "text-en": "From May on."}
    return browser.post(path, data=defaults | typed)


def press(browser, page, action, **typed):
    revision = re.search(r'name="revision" value="(\d+)"', page.text)[1]
    return browser.post(page.url.path, data={"revision": revision, "action": action} | typed)


def withdraw(browser, path, reason):
    """Withdraw a bulletin. The page first asks for a confirmation, and shows the reason that everybody will read."""
    page = browser.get(path)
    assert reason in press(browser, page, "withdraw", reason=reason).text.partition("<blockquote")[2]
    return press(browser, page, "withdraw", reason=reason, sure="yes")


def entries(reader, **params):
    feed = ElementTree.fromstring(reader.get("/bulletins.atom", params=params).content)  # noqa: S314 - our own feed
    return {entry.findtext(f"{ATOM}id"): entry for entry in feed.iter(f"{ATOM}entry")}


@pytest.mark.slow
def test_a_bulletin_goes_from_draft_through_approval_to_the_feed_and_is_withdrawn(author, supervisor, reader):
    topic, title = f"t-{uuid.uuid4().hex[:8]}", "Free <b>buses</b> & trams"
    draft = write(author, topics=topic, items=ITEM, **{"title-en": title})
    bulletin = draft.url.path.rpartition("/")[2]
    assert "Free &lt;b&gt;buses&lt;/b&gt; &amp; trams" in draft.text
    submitted = press(author, draft, "submit")
    refused = press(author, submitted, "approve")
    assert refused.status_code == httpx2.codes.FORBIDDEN
    assert "A second person has to approve this" in refused.text
    assert reader.get(f"/bulletins/{bulletin}").status_code == httpx2.codes.NOT_FOUND
    press(supervisor, supervisor.get(draft.url.path), "approve")
    wait_until("the bulletin is in the feed", lambda: f"urn:uuid:{bulletin}" in entries(reader, topic=topic))
    entry = entries(reader, item=ITEM)[f"urn:uuid:{bulletin}"]
    assert entry.findtext(f"{ATOM}title") == title

    page = reader.get(f"/bulletins/{bulletin}")
    described = json.loads(re.search(r'<script type="application/ld\+json">(.*?)</script>', page.text)[1])
    assert (described["@type"], described["headline"]) == ("NewsArticle", title)
    assert described["about"][0]["@type"] == "GovernmentService"
    listed = reader.get("/api/v1/bulletins", params={"topic": topic}).json()
    assert [each["id"] for each in listed["items"]] == [bulletin]
    assert reader.get(f"/api/v1/bulletins/{bulletin}").json()["texts"]["en"]["title"] == title

    first = reader.get("/bulletins.atom", params={"topic": topic})
    again = {"If-None-Match": f'W/{first.headers["etag"]}, "other"'}
    assert reader.get("/bulletins.atom", params={"topic": topic}, headers=again).status_code == 304

    withdraw(author, draft.url.path, "The council has decided otherwise.")
    gone = reader.get(f"/bulletins/{bulletin}")
    assert gone.status_code == httpx2.codes.GONE
    assert "The council has decided otherwise." in gone.text
    assert entries(reader, topic=topic) == {}
    assert reader.get("/bulletins.atom", params={"topic": topic}, headers=again).status_code == httpx2.codes.OK


def upload(browser, draft, name, content, description=""):
    """Upload a file to the draft of a bulletin, with the form on its page. Return the page that follows."""
    files = {"description": (None, description), "file": (name, content)}
    return browser.post(f"{draft.url.path}/files", files=files)


@pytest.mark.attack("an uploaded file of a bulletin runs as a page of ours")
def test_uploaded_files_are_public_with_the_bulletin(author, supervisor, reader, base):
    topic, name = f"t-{uuid.uuid4().hex[:8]}", "通知（终稿）\u201ca\u201d.pdf"
    draft = write(author, topics=topic)
    bulletin = draft.url.path.rpartition("/")[2]
    upload(author, draft, "bus.png", picture("PNG"), "A <b>bus</b>")
    upload(author, draft, "bus.mp4", video(length=100_000), "How to board")
    page = upload(author, draft, name, PDF)
    assert page.url.path == draft.url.path
    own = re.findall(rf'src="({PATH}/{bulletin}/files/[0-9a-f-]+)"', page.text)
    assert len(own) == 2
    assert author.get(own[0]).content == picture("PNG")
    public = [path.removeprefix("/department") for path in own]
    assert reader.get(public[0]).status_code == httpx2.codes.NOT_FOUND
    with browsing(base, "officer2") as other:
        assert other.get(own[0]).status_code == httpx2.codes.NOT_FOUND

    press(author, page, "submit")
    press(supervisor, supervisor.get(draft.url.path), "approve")
    wait_until("the bulletin is public", lambda: reader.get(public[0]).status_code == httpx2.codes.OK)
    shown = reader.get(f"/bulletins/{bulletin}").text
    assert f'<img src="{public[0]}" alt="A &lt;b&gt;bus&lt;/b&gt;">' in shown
    assert name in shown
    part = reader.get(public[1], headers={"Range": "bytes=90000-90009"})
    assert (part.status_code, part.content) == (206, video(length=100_000)[90_000:90_010])
    assert "sandbox" in part.headers["content-security-policy"]
    again = reader.get(public[1], headers={"If-None-Match": part.headers["etag"]})
    assert again.status_code == 304
    enclosures = entries(reader, topic=topic)[f"urn:uuid:{bulletin}"].findall(f"{ATOM}link[@rel='enclosure']")
    assert [each.get("type") for each in enclosures] == ["image/png", "video/mp4", "application/pdf"]
    assert reader.get(enclosures[2].get("href")).content == PDF
    described = json.loads(re.search(r'<script type="application/ld\+json">(.*?)</script>', shown)[1])
    assert described["image"] == [base + public[0]]
    assert described["video"][0]["contentUrl"] == base + public[1]
    listed = reader.get(f"/api/v1/bulletins/{bulletin}").json()["files"]
    assert [(each["name"], each["type"]) for each in listed][2] == (name, "PDF")
    saved = reader.get(listed[2]["url"]).headers["content-disposition"]
    assert saved.startswith("attachment;")
    assert quote(name, safe="") in saved

    withdraw(author, draft.url.path, "It was wrong.")
    assert [reader.get(path).status_code for path in public] == [httpx2.codes.NOT_FOUND] * 2


@pytest.mark.parametrize(
    ("name", "content", "description", "field", "message"),
    [
        ("bus.png", b"no picture", "A bus", "file", "We cannot accept this type of file."),
        ("bus.mp4", video(track(b"vide", b"hvc1")), "A bus", "file", "Many browsers cannot play this video."),
        ("bus.png", picture("PNG"), "", "description", "Fill this in."),
    ],
    ids=["type", "codec", "words"],
)
def test_a_refused_file_is_named_and_the_draft_stays(author, name, content, description, field, message):
    draft = write(author)
    response = upload(author, draft, name, content, description)
    assert response.status_code == httpx2.codes.UNPROCESSABLE_CONTENT
    assert re.search(rf'id="{field}-fault"[^>]*>.*?{re.escape(message)}', response.text)
    assert f'value="{description}"' in response.text
    assert "/files/" not in author.get(draft.url.path).text


def test_a_form_without_a_file_says_so(author):
    draft = write(author)
    fields = (("description", "", "Kept words"), ("file", '; filename=""', ""))
    parts = [
        f'--end\r\nContent-Disposition: form-data; name="{name}"{more}\r\n\r\n{value}\r\n'
        for name, more, value in fields
    ]
    headers = {"Content-Type": "multipart/form-data; boundary=end"}
    response = author.post(f"{draft.url.path}/files", content="".join([*parts, "--end--\r\n"]), headers=headers)
    assert response.status_code == httpx2.codes.UNPROCESSABLE_CONTENT
    assert "Choose a file to upload." in response.text
    assert 'value="Kept words"' in response.text
    # with scripts, such a form arrives like any other
    response = author.post(f"{draft.url.path}/files", data={"description": "Kept words", "file": ""})
    assert "Choose a file to upload." in response.text
    assert 'value="Kept words"' in response.text


def test_entries_about_changed_services_are_found_by_their_names(platform, reader):
    names = reader.get(f"/api/v1/items/{ITEM}").json()["name"]
    event = ItemChanged(ITEM, f"office-{uuid.uuid4().hex[:8]}", "511602", "-", "fee")
    envelope = Envelope(str(uuid.uuid4()), 1, datetime.now(UTC), "-", "system", event)
    database = Database(platform.environment["ONEHALL_NOTIFY_DATABASE_URL"])
    with database.transaction() as session:
        commands.announce_changed_item(session, envelope)
    database.dispose()
    for language, name in names.items():
        params = {"q": name, "department": event.department}
        wait_until(f"it is found in {language}", lambda params=params: entries(reader, **params))
        assert f"/bulletins/{envelope.id}" in reader.get("/bulletins/", params=params).text
        assert [each["id"] for each in reader.get("/api/v1/bulletins", params=params).json()["items"]] == [envelope.id]


@pytest.mark.parametrize(
    ("typed", "field", "message"),
    [
        ({"title-en": ""}, "title-en", "Fill this in."),
        ({"publish_at": "2020-01-01T08:00"}, "publish_at", "This time has passed."),
        ({"items": f"{ITEM}, no-such-item"}, "items", "There is no service with the code no-such-item."),
        ({"text-en": "x" * 20_001}, "text-en", "Use 20000 characters or fewer."),
        ({"picture": "javascript:alert(1) Look"}, "picture", "Enter a web address that begins with https://"),
    ],
    ids=["title", "past", "item", "long", "address"],
)
def test_a_validation_error_is_shown_at_its_field_and_the_input_stays(author, typed, field, message):
    response = write(author, **{"text-en": "Kept words"} | typed)
    assert response.status_code == httpx2.codes.UNPROCESSABLE_CONTENT
    assert re.search(rf'id="{field}-fault"[^>]*>.*?{re.escape(message)}', response.text)
    if "text-en" not in typed:
        assert "Kept words" in response.text


def test_a_million_characters_are_refused_with_413(author):
    assert write(author, **{"text-en": "x" * 1_000_000}).status_code == httpx2.codes.CONTENT_TOO_LARGE


@pytest.mark.no_retry
def test_the_editing_pages_are_403_for_citizens(base):
    with browsing(base, "officer2") as other, browsing(base) as citizen:
        assert other.get(PATH).status_code == httpx2.codes.OK
        citizen.post(str(citizen.get("/login/start").url), data={"username": "citizen", "password": PASSWORD})
        for path in (PATH, f"{PATH}/new", f"{PATH}/{uuid.uuid4()}"):
            assert citizen.get(path).status_code == httpx2.codes.FORBIDDEN


@pytest.mark.no_retry
def test_who_works_at_a_hall_writes_and_approves_for_its_region_only(base, author):
    with browsing(base, "officer5") as other_region:
        for region in ("", "511602"):
            refused = write(other_region, region=region)
            assert refused.status_code == httpx2.codes.UNPROCESSABLE_CONTENT
            assert "Enter the region of your hall." in refused.text
        assert write(other_region, region="510104").status_code == httpx2.codes.OK
        submitted = press(author, write(author, region="511602"), "submit")
        assert press(other_region, submitted, "approve").status_code == httpx2.codes.FORBIDDEN


def test_the_inbox_leads_a_colleague_to_a_bulletin_and_its_author_to_the_reason_for_its_return(author, supervisor):
    submitted = press(author, write(author), "submit")
    link = f'href="{submitted.url.path}"'
    wait_until("the request for approval", lambda: link in supervisor.get("/inbox").text)
    assert link not in author.get("/inbox").text
    press(supervisor, supervisor.get(submitted.url.path), "return", return_reason="Which buses?")
    assert link in author.get("/inbox").text
    assert "Which buses?" in author.get(submitted.url.path).text
