"""The external logins (upstreams) of a local platform, as an operator would add them.
`cli.local.fakes.external_logins` simulates them."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass

from services.identity.core.accounts.roles import Post
from services.identity.demo import DEPARTMENTS

ZHELIBAN, WECOM, WECHAT = "zheliban", "wecom", "wechat"

APP_ID = "2000000001"
ACCESS_KEY = "onehall"
SECRET_KEY = "onehall-demo-zheliban"  # noqa: S105 (known to all, and good here only)

CORP_ID = "ww0000000000000001"
AGENT_ID = "1000002"
SECRET = "onehall-demo-wecom"  # noqa: S105
CONTACTS_SECRET = "onehall-demo-contacts"  # noqa: S105

WECHAT_APP_ID = "wx0000000000000001"
WECHAT_SECRET = "onehall-demo-wechat"  # noqa: S105
WECHAT_PATH = "/wechat"
"""The fake WeChat shares a port with the fake WeCom, which has the same paths."""

HALL = 1
"""The number of the department in the simulated WeCom whose members work at the halls. The other departments are
numbered in the order of `DEPARTMENTS`."""


@dataclass(frozen=True, slots=True)
class Login:
    """An external login: its kind, its name on the button, and its settings."""

    kind: str
    label: Mapping[str, str]
    settings: Mapping[str, str]


def logins(url: str) -> dict[str, Login]:
    """Return the demo's logins by their name. `url` is the base URL of their fakes."""
    zheliban = {"app_id": APP_ID, "access_key": ACCESS_KEY, "secret_key": SECRET_KEY}
    zheliban |= {"are_numbers_checked": "true", "are_addresses_checked": "true"}
    wecom = {"corp_id": CORP_ID, "agent_id": AGENT_ID, "secret": SECRET, "contacts_secret": CONTACTS_SECRET}
    return {
        ZHELIBAN: Login(
            "zheliban",
            {"zh-Hans": "浙里办", "zh-Hant": "浙里辦", "en": "Zheliban"},
            zheliban | {"portal": url, "api": f"{url}/restapi/prod", "script": f"{url}/uc/bridge.js"},
        ),
        WECOM: Login(
            "wecom",
            {"zh-Hans": "企业微信", "zh-Hant": "企業微信", "en": "WeCom"},
            wecom | {"portal": url, "app_portal": url, "api": url},
        ),
        WECHAT: Login(
            "wechat",
            {"zh-Hans": "微信", "zh-Hant": "微信", "en": "WeChat"},
            {"app_id": WECHAT_APP_ID, "secret": WECHAT_SECRET, "portal": url + WECHAT_PATH, "api": url + WECHAT_PATH},
        ),
    }


def department_numbers() -> dict[str, int]:
    """Return the numbers that the demo's departments have in the simulated WeCom."""
    return {code: number for number, code in enumerate(DEPARTMENTS, HALL + 1)}


def posts() -> tuple[tuple[str, Post], ...]:
    """Return the post that each department in the simulated WeCom gives to its members. They are officers of that
    department, and the members of the hall's department are clerks."""
    officers = [(str(number), Post(("officer",), code)) for code, number in department_numbers().items()]
    return (*officers, (str(HALL), Post(("clerk",), None, "civic-centre")))
