"""Checks a stored file by the rules of another document before it moves there."""

from __future__ import annotations

from chassis.formats.errors import FileRefused
from gateway.files.store import FileStore, in_thread
from gateway.files.upload_checks import Checker
from gateway.rpc.client import Rpc
from gateway.rpc.methods import cases
from onehall.contracts.actors import Actor


async def move(rpc: Rpc, store: FileStore, checker: Checker, actor: Actor, file_id: str, document: str) -> None:
    """Move a file to another document of its draft or case, without a new upload. A picture that is too large there is
    made smaller. Raise `FileRefused` if the file does not fit there: then it stays where it is."""
    file = await rpc.by(actor).call(cases.get_attachment_for, file_id, document)
    outcome = await checker.check(file)
    if outcome is None:
        raise FileRefused("unscanned")
    if "fault" in outcome:
        raise FileRefused(outcome["fault"])
    try:
        await rpc.by(actor).call(cases.move_attachment, file_id, document, outcome)
    except BaseException:
        if "part" in outcome:
            await in_thread(store.remove_part, file_id, outcome["part"])
        raise
    if "part" in outcome:
        for name, _ in file["parts"]:
            await in_thread(store.remove_part, file_id, name)
