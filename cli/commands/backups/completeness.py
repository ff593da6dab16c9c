"""Decides whether a backup, or a store, has enough of the files that the databases need.

A platform that has lost one file must still get good backups. But if many are missing, the store's disk was probably
not mounted, and somebody must notice before the older backups expire. `deploy/compose/backup.sh` has the same rule.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

from cli.common.i18n import translate

_FEW: Final = 10


@dataclass(slots=True)
class Completeness:
    needed: int = 0
    missing: int = 0

    @property
    def lacks_too_many(self) -> bool:
        """Whether more than half are missing, or more than a tenth and not just a few."""
        if self.missing > _FEW:
            return self.missing * 10 > self.needed
        return self.missing * 2 > self.needed

    def describe(self) -> str:
        message = translate("The backup lacks {missing} of the {needed} files that its databases need.")
        return message.format(missing=self.missing, needed=self.needed)
