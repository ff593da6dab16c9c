"""The steps of review and signature, for any `Driver`."""

from dataclasses import replace

from tests.support.cases.asked_approval import AskedApproval
from tests.support.cases.staff_actions import send_as_staff


def colleague(officer, name):
    return replace(officer, subject=name, roles=("officer",))


def propose(driver, number, action="accept_and_approve", actor=None, *, note="because", versions="*", **details):
    """Propose as the driver's officer, who answers what `driver.supplies`. Return the id of the proposal."""
    officer = actor or driver.officer

    def call(sent):
        return driver.call("propose_decision", number, action, note, sent, versions, officer.subject, actor=officer)

    def send(sent):
        return send_as_staff(call, sent)

    AskedApproval(driver, number, officer, None, details).send(send)
    return read_signing(driver, number, officer)["proposal"]["id"]


def read_signing(driver, number, actor=None):
    return driver.read_case(number, actor)["signing"]


def pass_on(driver, number, proposal, reviewer, note=None):
    return driver.call("pass_proposal", number, proposal, note, reviewer.subject, actor=reviewer)


def sign(driver, number, proposal, signer, note=None):
    return driver.call("sign_proposal", number, proposal, note, signer.subject, actor=signer)


def send_back(driver, number, proposal, actor, note="check the address"):
    driver.call("return_proposal", number, proposal, note, actor.subject, actor=actor)
