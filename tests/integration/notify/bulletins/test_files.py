"""Files of bulletins over a real database: whom they belong to, who may read them, and when their content is
deleted."""

from datetime import UTC, datetime, timedelta

import pytest
from sqlalchemy import text

from onehall.contracts.actors import SYSTEM
from onehall.contracts.errors import BulletinActionNotAllowed, BulletinIsOwn, InvalidInput, NotFound, NotPermitted
from services.notify.bulletins import files, queries, validation
from tests.support.notify.bulletins import NAME, Office, office, officer, received, upload  # noqa: F401 - a fixture


def remove(office, bulletin, file):  # noqa: F811
    with office.database.transaction() as session:
        files.remove(session, office.author, bulletin, file)


def unused(office, later=timedelta()):  # noqa: F811
    with office.database.transaction() as session:
        return set(files.take_unused(session, SYSTEM, datetime.now(UTC) + later))


def read(office, bulletin, file):  # noqa: F811
    return queries.get_file(office.database, bulletin, file)["name"]


def test_a_file_is_public_with_its_version_and_no_longer_than_the_bulletin(office):  # noqa: F811
    bulletin = office.write()
    picture = upload(office, bulletin, "bus.JPG", "A bus", "image/jpeg")
    file = upload(office, bulletin)
    with pytest.raises(NotFound):
        read(office, bulletin, file)
    assert queries.get_file_of_department(office.database, office.colleague, bulletin, file)["name"] == NAME
    for stranger, refusal in ((officer("another"), NotFound), (SYSTEM, NotPermitted)):
        with pytest.raises(refusal):
            queries.get_file_of_department(office.database, stranger, bulletin, file)
    office.publish(bulletin)
    assert read(office, bulletin, file) == NAME
    shown = office.read(bulletin)["files"]
    assert [(each["kind"], each["name"], each["description"]) for each in shown] == [
        ("picture", "bus.JPG", "A bus"),
        ("attachment", NAME, ""),
    ]
    with pytest.raises(NotFound):
        read(office, office.write(), file)

    office.act(bulletin, "correct")
    remove(office, bulletin, file)
    new = upload(office, bulletin, "new.pdf")
    assert read(office, bulletin, file) == NAME, "the public version still has the file"
    with pytest.raises(NotFound):
        read(office, bulletin, new)
    office.publish(bulletin)
    assert (read(office, bulletin, new), read(office, bulletin, file)) == ("new.pdf", NAME), (
        "former versions keep their files"
    )
    assert unused(office) & {picture, file, new} == set()

    office.act(bulletin, "withdraw", reason="It was wrong.")
    for each in (picture, file, new):
        with pytest.raises(NotFound):
            read(office, bulletin, each)


def test_who_uploads_a_file_does_not_approve_it(office):  # noqa: F811
    bulletin = office.write()
    upload(office, bulletin, actor=office.colleague)
    office.act(bulletin, "submit")
    with pytest.raises(BulletinIsOwn):
        office.act(bulletin, "approve", office.colleague)
    with pytest.raises(BulletinActionNotAllowed):
        upload(office, bulletin)


def test_a_saved_form_keeps_the_files(office):  # noqa: F811
    bulletin = office.write()
    file = upload(office, bulletin)
    office.write(bulletin, office.seen(bulletin)["revision"], topics=["other"])
    assert [each["id"] for each in office.seen(bulletin)["files"]] == [file]


def test_unused_files_are_listed_for_deletion(office):  # noqa: F811
    bulletin, gone = office.write(), office.write()
    kept, removed, discarded = upload(office, bulletin), upload(office, bulletin), upload(office, gone)
    with office.database.transaction() as session:
        begun = files.begin(session, office.author, bulletin, NAME, "")["id"]
    remove(office, bulletin, removed)
    remove(office, bulletin, removed)
    office.act(gone, "discard")
    ours = {kept, removed, discarded, begun}
    assert unused(office) & ours == {removed, discarded}
    assert unused(office) & ours == {removed, discarded}, "files are listed until they are forgotten"
    with office.database.transaction() as session:
        files.forget(session, SYSTEM, [removed, discarded, kept])
    assert unused(office) & ours == set()
    assert unused(office, timedelta(days=1, minutes=5)) & ours == {begun}
    with pytest.raises(NotFound), office.database.transaction() as session:
        files.complete(session, office.author, bulletin, begun, received())
    assert [each["id"] for each in office.seen(bulletin)["files"]] == [kept]


def test_only_the_system_may_collect_unused_files(office):  # noqa: F811
    with office.database.transaction() as session:
        with pytest.raises(NotPermitted):
            files.take_unused(session, office.author, datetime.now(UTC))
        with pytest.raises(NotPermitted):
            files.forget(session, office.author, [])


@pytest.mark.parametrize(
    ("name", "description", "pointer", "rule"),
    [
        ("bus.png", "", "/description", "required"),
        ("bus.mp4", " \u200b", "/description", "required"),
        ("no ending", "", "/description", "required"),
        (NAME, "x" * 201, "/description", "maxLength"),
        (NAME, ["x"], "/description", "type"),
    ],
)
def test_picture_needs_a_description_before_upload(office, name, description, pointer, rule):  # noqa: F811
    bulletin = office.write()
    with pytest.raises(InvalidInput) as refused:
        upload(office, bulletin, name, description)
    assert [(fault["pointer"], fault["rule"]) for fault in refused.value.faults] == [(pointer, rule)]


def test_file_count_per_draft_is_limited(office):  # noqa: F811
    bulletin = office.write()
    for _ in range(files.MAX_FILES):
        upload(office, bulletin)
    with pytest.raises(InvalidInput) as refused:
        upload(office, bulletin)
    assert refused.value.faults == [{"pointer": "/file", "rule": "file.count", "value": files.MAX_FILES}]


def test_a_bulletin_from_before_there_were_files_opens(office):  # noqa: F811
    bulletin = office.write()
    with office.database.transaction() as session:
        gone = text("UPDATE bulletin_versions SET content = content - 'files' WHERE bulletin = :id")
        session.execute(gone, {"id": bulletin})
    assert office.seen(bulletin)["files"] == []
    file = upload(office, bulletin)
    office.publish(bulletin)
    assert [each["id"] for each in office.read(bulletin)["files"]] == [file]


def test_file_name_drops_characters_invalid_in_feeds():
    assert validation.read_file_name(NAME) == NAME
    assert validation.read_file_name("a\ufffeb.pdf") == "ab.pdf"
