"""The steps of docs/operate/install/upgrade.md with Docker Compose, on a platform that has one approved case."""

from __future__ import annotations

import os
import shutil
import signal
from dataclasses import dataclass
from pathlib import Path

import pytest

from onehall.contracts.release import VERSION
from tests.compose import first_case
from tests.compose.docker import MAX_SECONDS, docker, find_free_subnet
from tests.compose.install_walkthrough import FirstHour, copy_installation, new_key
from tests.support.servers.processes import wait_until

COMMAND = "sh deploy/compose/upgrade.sh ../backups --keys ../keys"
ADDED_KEYS = ("ONEHALL_FILES_KEY", "ONEHALL_RATING_KEY")


@dataclass(frozen=True, slots=True)
class Release:
    checkout: Path
    image: str


class Upgrade(FirstHour):
    def __init__(self, folder: Path, project_name: str, previous: Release, new: Release) -> None:
        super().__init__(folder, project_name, previous.checkout)
        self._tag = f"onehall:{project_name}"
        self._previous = previous
        self._new = new
        self._added_keys = {name: new_key() for name in ADDED_KEYS}

    def start_without_optional_keys(self) -> None:
        self._return_to_previous_release()
        self.start()

    def refuse_missing_and_wrong_keys(self) -> None:
        running_before = self.composed.call("ps", "--quiet")
        self._install(self._new)
        # Compose wants to replace a network that has changed, as it has since 0.9
        self._set(ONEHALL_SUBNET=str(find_free_subnet()))
        with pytest.raises(AssertionError, match=r"(?s)ONEHALL_FILES_KEY.*Nothing was stopped"):
            self._shell(COMMAND)
        right_key = self.variables["ONEHALL_CASES_KEY"]
        self._set(**self._added_keys, ONEHALL_CASES_KEY=new_key())
        with pytest.raises(AssertionError, match=r"(?s)ONEHALL_CASES_KEY is wrong.*Nothing was stopped"):
            self._shell(COMMAND)
        self._set(ONEHALL_CASES_KEY=right_key)
        assert self.composed.call("ps", "--quiet") == running_before
        self.citizen.get("/api/v1/items").raise_for_status()

    def kill_the_conversion(self) -> None:
        """The script and the conversion's container are killed, as in a power cut."""
        log = self.folder / "killed.log"
        with self.composed.start_shell(COMMAND, log) as script:
            wait_until("it converts", lambda: "identity: migrated" in log.read_text() or script.poll(), MAX_SECONDS)
            assert script.poll() is None, log.read_text()
            os.killpg(script.pid, signal.SIGKILL)
        docker("kill", *docker("ps", "--quiet", "--filter", f"ancestor={self._tag}").split())

    def continue_the_upgrade(self) -> None:
        backup = self._find_backup()
        self.composed.call("run", "--detach", "--rm", "--no-deps", "--entrypoint", "sleep", "onehall", "3600")
        output = self._shell(COMMAND)
        assert not self.composed.call("ps", "--all", "--quiet", "onehall").strip(), "no command is left running"
        assert "was interrupted" in output, output
        assert self._find_backup() == backup
        self._require_new_release()
        with self._signed_in() as (_, officer):
            first_case.add_note(officer, self.case, "升级之后写的")

    def go_back(self) -> None:
        self._shell(f"sh deploy/compose/restore.sh {self._find_backup()} --no-start")
        self._return_to_previous_release()
        self._shell("docker compose up --wait")
        self._require_unchanged_case()

    def restore_with_the_previous_release(self) -> None:
        self._shell(f"sh deploy/compose/restore.sh {self._find_backup()}")
        self._require_unchanged_case()

    def restore_with_the_new_release(self) -> None:
        self._install(self._new)
        self._set(**self._added_keys)
        self._shell(f"sh deploy/compose/restore.sh {self._find_backup()}")
        self._require_new_release()

    def _require_new_release(self) -> None:
        assert VERSION in self.composed.exec("gateway", "onehall", "--version")
        assert self._onehall("upgrade", "--status").strip() == "current"
        self._require_unchanged_case()

    def _find_backup(self) -> Path:
        (backup,) = (self.folder / "backups").iterdir()
        return backup

    def _return_to_previous_release(self) -> None:
        self._install(self._previous)
        self._set(**dict.fromkeys(ADDED_KEYS, ""))

    def _install(self, release: Release) -> None:
        """Do what `git checkout` and `docker compose build` do."""
        files = self.folder / "files-of-the-release"
        copy_installation(files, release.checkout)
        shutil.copytree(files, self.installation, dirs_exist_ok=True)
        shutil.rmtree(files)
        docker("tag", release.image, self._tag)
