"""`identity` and `notify` are killed while a company gets new representatives."""

from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing

import psycopg2
import pytest

from cli.demo.oidc_client import Client, exchange, sign_in
from cli.demo.stories import PASSWORD, SECRET
from services.identity.demo import PARTICULARS
from services.notify.kinds.table import NEW_REPRESENTATIVE, REPRESENTATIVE_REPLACED
from tests.chaos.support.faults import readiness, replaced_process
from tests.support.factories.companies import new_credit_code
from tests.support.servers.processes import SLOW, Failpoint, kill, wait_until

pytestmark = [pytest.mark.slow, pytest.mark.long]

REPRESENTATIVES = """
    SELECT username FROM company_members JOIN accounts ON subject = person
    WHERE company = %s AND role = 'representative' AND ended_at IS NULL
"""
APPOINTMENTS = """
    SELECT event ->> 'id' FROM (SELECT sequence, CAST(body AS jsonb) AS event FROM outbox WHERE subject = %s) AS events
    WHERE event -> 'data' @> '{"change": "joined", "role": "representative"}' ORDER BY sequence
"""
BLOCKED = "SELECT pid FROM pg_stat_activity WHERE %s = ANY (pg_blocking_pids(pid))"


@pytest.fixture
def counter(platform):
    """Read a person's card. Return a function with which the clerk confirms them, always for the same company."""
    base = platform.environment["ONEHALL_BASE_URL"]
    hall = Client("hall", f"{base}/hall/callback", SECRET)
    licence = {"credit_code": new_credit_code(), "name": "青竹餐饮有限公司", "address": "青竹路1号"}
    with ExitStack() as stack:

        def read_card(clerk, person):
            with closing(sign_in(base, hall, clerk, PASSWORD)) as own:
                proof = own.post("/api/v1/presence", json={"id_number": PARTICULARS[person].id_number}).json()
                visit = stack.enter_context(closing(exchange(base, hall, own, proof["presence_token"])))
            return lambda: visit.post("/api/v1/companies/confirmations", json=licence, timeout=SLOW)

        yield read_card


def test_there_is_one_representative_and_each_member_is_notified_once(
    platform, people, ledger, counter, tmp_path_factory
):
    first = f"/api/v1/memberships/{counter('clerk', 'citizen')().json()['membership']}"
    company = people.sign_in("citizen").get(first).json()["own"]["company"]
    invitation = {"person": PARTICULARS["owner"].id_number, "role": "handler"}
    invited = people.sign_in("citizen").post(f"{first}/invitations", json=invitation).json()["id"]
    people.sign_in("owner").post(f"/api/v1/memberships/{invited}/accept").raise_for_status()
    wait_until("the members are known", ledger.is_quiet)

    def representatives():
        return [name for (name,) in ledger.query("identity", REPRESENTATIVES, company)]

    def begin_change(person):
        counter("clerk", person)().raise_for_status()
        return counter("clerk2", person)

    # `identity` dies inside its transaction, where it waits to end the previous membership
    confirm = begin_change("citizen2")
    with (
        ThreadPoolExecutor(1) as background,
        replaced_process(platform, "identity", ["services.identity"]) as identity,
        closing(psycopg2.connect(platform.environment["ONEHALL_IDENTITY_DATABASE_URL"])) as lock,
    ):
        wait_until("identity is ready", lambda: 200 in readiness(platform, "identity"))
        lock.cursor().execute("SELECT FROM company_members WHERE company = %s FOR UPDATE", [company])
        background.submit(confirm)
        wait_until("the change waits", lambda: ledger.query("identity", BLOCKED, lock.get_backend_pid()))
        kill(identity)
    assert representatives() == ["citizen"]
    confirm().raise_for_status()
    assert representatives() == ["citizen2"]
    wait_until("the change is announced", ledger.is_quiet)

    # both die after their commits, before the response and the ack
    confirm = begin_change("citizen")
    changed = Failpoint("rpc.done.identity.confirm_company", tmp_path_factory.mktemp("identity"))
    notified = Failpoint("committed.company.members-changed", tmp_path_factory.mktemp("notify"))
    with (
        ThreadPoolExecutor(1) as background,
        replaced_process(platform, "notify", ["services.notify"], notified) as notify,
        replaced_process(platform, "identity", ["services.identity"], changed) as identity,
    ):
        wait_until("identity is ready", lambda: 200 in readiness(platform, "identity"))
        background.submit(confirm)
        for failpoint, process in ((changed, identity), (notified, notify)):
            failpoint.wait()
            kill(process)
        assert representatives() == ["citizen"]
    confirm().raise_for_status()
    assert representatives() == ["citizen"]

    wait_until("every event is handled", lambda: ledger.is_quiet() and not ledger.unacknowledged())
    names = dict(ledger.query("identity", "SELECT subject, username FROM accounts"))
    inbox = "SELECT recipient FROM messages WHERE event = %s AND event_id = %s"
    recipients = [
        sorted(names[account] for (account,) in ledger.query("notify", inbox, NEW_REPRESENTATIVE, event))
        for (event,) in ledger.query("identity", APPOINTMENTS, company)
    ]
    assert recipients == [["citizen"], ["citizen2", "owner"], ["citizen", "owner"]]
    replaced = "SELECT recipient FROM messages WHERE event = %s AND on_behalf_of = %s ORDER BY at"
    former = [names[account] for (account,) in ledger.query("notify", replaced, REPRESENTATIVE_REPLACED, company)]
    assert former == ["citizen", "citizen2"]
    assert ledger.dead_letters() == 0
