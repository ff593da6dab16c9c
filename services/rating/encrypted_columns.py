"""The encrypted columns of `rating`, which `onehall key reseal` re-encrypts during a key rotation."""

from __future__ import annotations

from typing import Final

from chassis.db.key_rotation import EncryptedColumn

OF_RATING_KEY: Final[tuple[EncryptedColumn, ...]] = ()
