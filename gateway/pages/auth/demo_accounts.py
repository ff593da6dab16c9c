"""The accounts that the demo's sign-in page offers, one press each.

A press only saves typing: it is an ordinary sign-in with the demo's published password, which `identity` checks. So it
opens no account whose password was changed, and it skips no second factor.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final
from urllib.parse import parse_qs

from gateway.pages.auth.oauth_client_flow import HALL_CLIENT
from gateway.web.page import Page


@dataclass(frozen=True, slots=True)
class DemoAccount:
    username: str
    role: str
    department: str | None = None
    hall: str | None = None
    region: str | None = None


ACCOUNTS: Final = (
    DemoAccount("citizen", "citizen"),
    DemoAccount("owner", "owner"),
    DemoAccount("clerk", "clerk", hall="civic-centre"),
    DemoAccount("officer", "officer", "civil-affairs"),
    DemoAccount("supervisor", "supervisor", "civil-affairs"),
    DemoAccount("editor", "editor", "civil-affairs"),
    DemoAccount("operator", "operator"),
    DemoAccount("auditor", "auditor"),
    DemoAccount("leader", "leader", region="511600"),
    DemoAccount("citizen2", "citizen"),
    DemoAccount("officer2", "officer", "market-regulation"),
    DemoAccount("officer3", "officer", "medical-insurance"),
    DemoAccount("officer4", "officer", "human-resources"),
    DemoAccount("clerk2", "clerk", hall="chengdu-centre"),
    DemoAccount("officer5", "officer", "civil-affairs", "chengdu-centre"),
    DemoAccount("leader2", "leader", region="511602"),
    DemoAccount("supervisor2", "supervisor", "human-resources"),
    DemoAccount("officer6", "officer", "landscaping"),
    DemoAccount("reviewer", "officer", "landscaping"),
    DemoAccount("signer", "supervisor", "landscaping"),
)
"""The accounts that `identity` seeds. The page folds away all but the first of each role."""


def list_demo_accounts(page: Page, target: str) -> list[DemoAccount]:
    """Return the accounts to offer for the sign-in that leads to `target`. Only the demo has any."""
    if not page.state.settings.is_demo:
        return []
    if parse_qs(target.partition("?")[2]).get("client_id") == [HALL_CLIENT.client]:
        return [account for account in ACCOUNTS if account.role == "clerk"]
    return list(ACCOUNTS)
