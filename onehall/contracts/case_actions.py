"""What a client must know before it sends an action on a case."""

from typing import Final

NEED_NOTE: Final = (
    *("not_accept", "refuse", "accept_and_refuse", "delegate", "transfer", "return_papers", "return_to_step"),
    *("take_back", "reopen", "extend_limit"),
)
"""The actions that are refused without a `note`, whatever else is sent."""
