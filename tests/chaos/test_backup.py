"""Backup and restore while people work, upload documents and delete others: all that was acknowledged before is in the
backup, and takes effect exactly once."""

from __future__ import annotations

import json
from contextlib import ExitStack
from pathlib import Path

import pytest
from pika.exceptions import ChannelClosedByBroker

from gateway.files.s3 import open_bucket
from onehall.contracts.files import MAX_BYTES
from tests.chaos.support.backups import onehall, uploading
from tests.chaos.support.load import under_load
from tests.chaos.support.ports import OWN_PORT
from tests.conftest import STATE
from tests.support.checks.ledger import Ledger
from tests.support.factories.demo_users import People
from tests.support.servers import clamav, seaweedfs
from tests.support.servers.platforms import fresh
from tests.support.servers.processes import wait_until

pytestmark = pytest.mark.long
BUCKET = "onehall-files"
NAMED_FILES = """
    SELECT id::text FROM attachments
    UNION SELECT id::text FROM blank_forms
    UNION SELECT case_notices.id::text FROM case_notices JOIN cases USING (number)
"""


def has_queues(ledger: Ledger) -> bool:
    try:
        ledger.dead_letters()
        ledger.waiting_in_queues()
    except ChannelClosedByBroker:
        return False
    return True


def test_a_backup_under_load_loses_and_duplicates_nothing_and_reuses_no_case_number(tmp_path: Path) -> None:
    with fresh(STATE / "test-backup", OWN_PORT) as platform, ExitStack() as stack:
        platform.up()
        people = People(platform)
        stack.callback(people.leave)
        with under_load(people) as load, uploading(people) as photos:
            load.wait_for_more(10)
            before, photos_before = set(load.cases), set(photos)
            output = onehall(platform, "backup", str(tmp_path / "copy"), "--keys", str(tmp_path / "keys"))
            load.wait_for_more(10)
        assert "can be read back" in output
        assert "missing" not in output
        issued = set(load.cases)
        platform.down()

        output = onehall(platform, "restore", str(tmp_path / "copy"), "--keys", str(tmp_path / "keys"))
        assert "is lost" in output
        platform.up()
        ledger = Ledger(platform, {})
        wait_until("the relays have made every queue anew", lambda: has_queues(ledger))
        there = {number for (number,) in ledger.query("cases", "SELECT number FROM cases")}
        assert before <= there
        assert there & issued < issued, "what came after the backup is lost, as it says"
        ledger.require_one_effect_each(there)
        people.renew()
        for photo in photos_before:
            assert people.sign_in("citizen").get(f"/api/v1/documents/{photo}").raise_for_status().content
        # the store first, because notices are still being sealed
        stored = {folder.name for folder in platform.state.files.iterdir()}
        named = {file for (file,) in ledger.query("cases", NAMED_FILES)}
        assert stored <= named, "no papers of lost cases are left"
        assert people.file().json()["number"] > max(issued)


def test_a_platform_with_a_bucket_is_restored_as_the_manual_says(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The store is SeaweedFS, and the scanner is ClamAV."""
    with ExitStack() as stack:
        endpoint_url = stack.enter_context(seaweedfs.serving(BUCKET))
        options = {"key": seaweedfs.KEY, "secret": seaweedfs.SECRET, "endpoint_url": endpoint_url}
        bucket, _ = open_bucket(f"s3://{BUCKET}", options)
        monkeypatch.setenv("ONEHALL_FILES_URL", f"s3://{BUCKET}")
        monkeypatch.setenv("ONEHALL_FILES_SECRET", json.dumps(options))
        monkeypatch.setenv("ONEHALL_CLAMD", stack.enter_context(clamav.serving(MAX_BYTES, MAX_BYTES)))
        platform = stack.enter_context(fresh(STATE / "test-backup-bucket", OWN_PORT))
        platform.up()
        people = People(platform)
        stack.callback(people.leave)
        with uploading(people) as photos:
            photo = f"/api/v1/documents/{min(photos)}"
        content = people.sign_in("citizen").get(photo).raise_for_status().content

        assert "missing" not in onehall(platform, "backup", str(tmp_path / "copy"), "--keys", str(tmp_path / "keys"))
        platform.down()
        objects = bucket.cat(bucket.find(BUCKET))
        for name in objects:
            bucket.rm_file(name)

        onehall(platform, "restore", str(tmp_path / "copy"), "--keys", str(tmp_path / "keys"))
        platform.up()
        people.renew()
        assert people.sign_in("citizen").get(photo).status_code == 503, "an empty bucket is an outage"
        bucket.pipe(objects)
        assert people.sign_in("citizen").get(photo).raise_for_status().content == content
