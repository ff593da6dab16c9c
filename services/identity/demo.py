"""Seed data: the demo's accounts and clients, which exist only on local platforms. Scripts use their names, so the
names must not change."""

from __future__ import annotations

from dataclasses import replace

from chassis.config import demo_mode
from onehall.contracts.actors import FILE_SCOPE, LEADER, REPORT_SCOPE, TICKETS_SCOPE, WORK_SCOPE
from onehall.contracts.evidence import ANSWER_SCOPE
from onehall.contracts.id_numbers import with_check_digit
from services.identity.core import platform_clients
from services.identity.core.accounts.domain import Account
from services.identity.core.clients.domain import AUTHORIZATION_CODE, CLIENT_CREDENTIALS, SECRET_AUTH_METHODS, Client
from services.identity.core.identifiers.domain import Particulars

PASSWORD = demo_mode.PASSWORD
CLIENT_SECRET = demo_mode.CLIENT_SECRET
"""The secret of the demo's clients. Only its hash is stored, as for all clients (`encryption.hash_secret`). The secret
is easy to guess, but it protects only local platforms."""

DEPARTMENTS = {
    "civil-affairs": "民政局",
    "market-regulation": "市场监督管理局",
    "medical-insurance": "医疗保障局",
    "human-resources": "人力资源和社会保障局",
}
SIGNING_DEPARTMENT = "landscaping"
"""The department whose decisions are reviewed and signed. It has no client and no sample cases."""
CASE_SYSTEM = "civil-affairs-system"
"""The client of a department's own case system, for whoever builds one (`onehall/departments/sample.py`)."""
LIBRARY = "city-library"
"""The client of the demo's second site (`cli/local/fakes/library.py`)."""
LIBRARY_DEPARTMENT = "civil-affairs"
"""It has officers and a supervisor in the demo, so that somebody answers a bad rating of the library."""
ORGANISATIONS = {"city-hospital": "市人民医院"}
"""Organisations outside government that answer requests for evidence in the demo. Each needs an agreement for this."""
PARTNERS = {"city-bank": "市商业银行"}
"""Organisations that file for people in the demo. Each needs an agreement for this, too."""


def _account(username: str, name: str, *roles: str, department: str | None = None, hall: str | None = None) -> Account:
    return Account("", username=username, name=name, roles=roles, department=department, hall=hall)


ACCOUNTS = (
    _account("citizen", "陈晓明"),
    _account("citizen2", "林雨桐"),
    # this clerk accepts cases for all departments, and so has no department
    _account("clerk", "王芳", "clerk", hall="civic-centre"),
    _account("officer", "李建国", "officer", department="civil-affairs"),
    _account("officer2", "赵敏", "officer", department="market-regulation"),
    _account("operator", "周强", "operator"),
    _account("auditor", "孙丽", "auditor"),
    _account("officer3", "吴静", "officer", department="medical-insurance"),
    _account("officer4", "郑浩", "officer", department="human-resources"),
    # these two work in another region. They accept cases there that are decided in Guang'an, but cannot decide them
    _account("clerk2", "何丽", "clerk", hall="chengdu-centre"),
    _account("officer5", "罗军", "officer", department="civil-affairs", hall="chengdu-centre"),
    _account("supervisor", "黄慧", "officer", "supervisor", department="civil-affairs"),
    _account("editor", "刘洋", "officer", "editor", department="civil-affairs"),
    _account("owner", "唐建华"),
    Account("", "leader", "高志远", roles=(LEADER,), region="511600"),
    Account("", "leader2", "许文清", roles=(LEADER,), region="511602"),
    _account("supervisor2", "马春梅", "officer", "supervisor", department="human-resources"),
    _account("officer6", "邓文杰", "officer", department=SIGNING_DEPARTMENT),
    _account("reviewer", "曹雪梅", "officer", department=SIGNING_DEPARTMENT),
    _account("signer", "彭国栋", "officer", "supervisor", department=SIGNING_DEPARTMENT),
)

COMPANY_OWNER = "owner"
COMPANY_CODE, COMPANY_NAME, COMPANY_ADDRESS = "91511602MA0000001P", "广安好味道餐饮有限公司", "广安市广安区示范路18号"

PARTICULARS = {
    account.username: Particulars(
        # the number has a valid check digit, but its day of birth is so long ago that it belongs to no living person
        id_number=with_check_digit(f"11010118900101{serial:03}"),
        phone=demo_mode.ACCOUNT_PHONES[serial],
        email=f"{account.username}@example.org",
    )
    for serial, account in enumerate(ACCOUNTS, start=1)
}
"""The ID number, phone number and email address of each demo account. They are stored as confirmed, as if the person
and a register had confirmed them."""


def clients(base_url: str, secret_hash: str) -> tuple[Client, ...]:
    """Return the demo's clients. Their ID tokens are signed with ES256, because programs that use the demo's clients
    expect that."""
    return tuple(replace(client, id_token_alg="ES256") for client in _clients(base_url, secret_hash))  # noqa: S106


def _clients(base_url: str, secret_hash: str) -> tuple[Client, ...]:
    return (
        platform_clients.web(secret_hash, base_url),
        platform_clients.hall(secret_hash, base_url),
        platform_clients.app_pages(secret_hash, base_url),
        Client(
            "app",
            "掌上政务",
            redirect_uris=("http://127.0.0.1/callback", "http://[::1]/callback", "onehall://callback"),
            scopes=platform_clients.PERSONAL,
            first_party=True,
            channel="app",
        ),
        platform_clients.kiosk(),
        *(_department(code, name, secret_hash) for code, name in DEPARTMENTS.items()),
        replace(
            _department("civil-affairs", "民政业务系统", secret_hash), id=CASE_SYSTEM, scopes=(WORK_SCOPE, "events")
        ),
        *(_organisation(code, name, ANSWER_SCOPE, secret_hash) for code, name in ORGANISATIONS.items()),
        *(_organisation(code, name, FILE_SCOPE, secret_hash) for code, name in PARTNERS.items()),
        Client(
            "queue-machine",
            "排队叫号机",
            secret_hash,
            SECRET_AUTH_METHODS,
            grants=(CLIENT_CREDENTIALS,),
            scopes=(TICKETS_SCOPE,),
            hall="civic-centre",
        ),
        Client(
            "rp-test",
            "示例应用",
            secret_hash,
            SECRET_AUTH_METHODS,
            ("http://127.0.0.1:9555/callback",),
            ("http://127.0.0.1:9555/signed-out",),
            scopes=platform_clients.PERSONAL,
        ),
    )


def library(url: str, secret_hash: str) -> Client:
    return Client(
        LIBRARY,
        "市图书馆",
        secret_hash,
        SECRET_AUTH_METHODS,
        (f"{url}/callback",),
        (f"{url}/",),
        grants=(AUTHORIZATION_CODE, CLIENT_CREDENTIALS),
        scopes=("openid", "profile", REPORT_SCOPE),
        department=LIBRARY_DEPARTMENT,
        backchannel_logout_uri=f"{url}/backchannel-logout",
    )


def _department(code: str, name: str, secret_hash: str) -> Client:
    return Client(
        f"dept-{code}",
        name,
        secret_hash,
        SECRET_AUTH_METHODS,
        grants=(CLIENT_CREDENTIALS,),
        scopes=("cases", "events"),
        department=code,
    )


def _organisation(code: str, name: str, scope: str, secret_hash: str) -> Client:
    return Client(
        f"org-{code}",
        name,
        secret_hash,
        SECRET_AUTH_METHODS,
        grants=(CLIENT_CREDENTIALS,),
        scopes=("events", scope),
        organisation=code,
    )
