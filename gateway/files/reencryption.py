"""Moves a stored object to the current key while people use the store. The process may be killed at any point."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress

from gateway.files.encryption import ObjectDamaged, StoredObject
from gateway.files.store import FileStore


def reencrypt(store: FileStore, original: StoredObject, require_lock: Callable[[], None]) -> bool:
    """Copy an object to its new name, read the copy back, and remove the original. Return False if somebody has removed
    it meanwhile. After `ObjectDamaged`, the original stays.

    The caller's lock must exclude other runs, or each could take the other's removal for that of the file.
    """
    copy = original._replace(key_id=store.keys.ids[0])
    try:
        content = store.read_object(original)
        is_new = not _is_intact(store, copy)
        if is_new:
            store.write_object(copy, content)
        store.make_durable(copy)
    except FileNotFoundError:
        return False
    # a killed process may have left the beginning of an object, and the retry has written all of it
    is_copied = False
    with suppress(FileNotFoundError, ObjectDamaged):
        is_copied = store.read_object(copy).startswith(content)
    size = store.size_of(original)
    # a plain object has no tag that shows a short read
    is_complete = original.key_id is not None or size == len(content)
    require_lock()
    if size is not None and is_copied and is_complete:
        store.remove_object(original)
        return True
    if is_new:
        store.remove_object(copy)
    if size is not None:
        raise ObjectDamaged(original.file_id)
    return False


def _is_intact(store: FileStore, stored: StoredObject) -> bool:
    try:
        store.read_object(stored)
    except FileNotFoundError, ObjectDamaged:
        return False
    return True
