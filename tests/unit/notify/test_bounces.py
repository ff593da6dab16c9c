"""How we read the mails in the mailbox for bounces: which mail of ours each is about, and what happened to it."""

from __future__ import annotations

import base64

import pytest
from hypothesis import given
from hypothesis import strategies as st

from services.notify.bounces.dsn_parser import Complaint, Report, parse_report
from services.notify.channels.bounce_address import bounce_address, is_of_address
from tests.support.factories.bounces import ADDRESS, complaint, report

ONE, OTHER = "0b9fd1f0-2f0b-4b5c-9d63-3c1f7b1d2f11", "11111111-2f0b-4b5c-9d63-3c1f7b1d2f11"
NOBODY = "someone@hall.example"


def read(mail: bytes) -> Report | Complaint | None:
    return parse_report(mail, ADDRESS, "hall.example")


@pytest.mark.parametrize(
    ("action", "status", "found"),
    [
        ("failed", "5.1.1", Report(ONE, "5.1.1")),
        ("Failed", "5.2.2 (mailbox full)", Report(ONE, "5.2.2")),
        ("failed", "4.4.7", Report(ONE, "4.4.7")),
        ("failed", "unknown", Report(ONE, "5.0.0")),
        ("delivered", "2.0.0", Report(ONE, None)),
        # another report will follow, or there will never be one
        ("delayed", "4.4.1", None),
        ("relayed", "2.0.0", None),
        ("expanded", "2.0.0", None),
    ],
)
def test_only_a_final_result_counts(action: str, status: str, found: Report | None) -> None:
    assert read(report(ONE, status, action)) == found


def test_mail_is_identified_by_its_bounce_address_or_else_its_message_id() -> None:
    assert bounce_address(ADDRESS, ONE) == f"bounces+{ONE}@hall.example"
    assert read(report(ONE, message=OTHER)) == Report(ONE, "5.1.1")
    assert read(report(ONE, to=NOBODY)) == Report(ONE, "5.1.1")
    assert read(report(ONE, to=f"Hall <BOUNCES+{ONE.upper()}@Hall.Example>", message="x")) == Report(ONE, "5.1.1")


@pytest.mark.parametrize(
    "mail",
    [
        report(ONE, to=NOBODY, message="not-ours"),
        report(ONE, to=f"bounces+{ONE}@hall.example.org", message="x"),
        report(ONE, to=f"no-bounces+{ONE}@hall.example", message="x"),
        # a person's mail client has replied automatically, at the same address
        f"To: bounces+{ONE}@hall.example\r\nAuto-Submitted: auto-replied\r\n\r\nAction: failed\r\n".encode(),
        report(ONE).replace(b"multipart/report", b"multipart/mixed"),
        b"",
    ],
)
def test_everything_else_is_ignored(mail: bytes) -> None:
    assert read(mail) is None


def test_who_reads_a_forwarded_mail_has_got_it() -> None:
    """The mail was forwarded to two addresses. One of them is wrong, but the other one is right."""
    right = b"Final-Recipient: rfc822; li@example.org\r\nAction: delivered\r\nStatus: 2.0.0\r\n\r\n"
    mail = report(ONE).replace(b"Final-Recipient", right + b"Final-Recipient", 1)
    assert read(mail) == Report(ONE, None)


def test_a_report_may_be_encoded() -> None:
    head, status, tail = report(ONE).partition(b"Reporting-MTA")
    status, end, tail = (status + tail).partition(b"--4BF3")
    encoded = head.rstrip() + b"\r\nContent-Transfer-Encoding: base64\r\n\r\n" + base64.encodebytes(status)
    assert read(encoded + end + tail) == Report(ONE, "5.1.1")


def test_a_part_may_have_parts() -> None:
    """The report contains a text for people as some servers write it. This text contains pictures, and its boundary
    begins like that of the whole mail."""
    outer = b"4BF3C2A1.1772600767/mx.example.org"
    inner = b"".join(b"\r\n--" + outer + b".1\r\n\r\npart" for _ in range(9))
    mail = report(ONE).replace(b"This is the mail system", inner + b"\r\n--" + outer + b".1--\r\n", 1)
    assert read(mail) == Report(ONE, "5.1.1")


def test_truncated_report_is_parsed() -> None:
    mail = report(ONE)
    assert read(mail[: mail.index(b"message/rfc822")]) == Report(ONE, "5.1.1")


@pytest.mark.parametrize(
    ("status", "is_wrong"), [("5.1.1", True), ("5.1.10", True), ("5.1.8", False), ("5.2.2", False), ("5.7.1", False)]
)
def test_only_some_status_codes_mean_an_invalid_address(status: str, is_wrong: bool) -> None:
    assert is_of_address(status) == is_wrong


@pytest.mark.parametrize(
    ("kind", "found"),
    [
        ("abuse", Complaint(ONE)),
        ("Fraud ", Complaint(ONE)),
        ("opt-out", Complaint(ONE)),
        # the mail was in the folder for spam, and somebody has taken it out
        ("not-spam", None),
        ("auth-failure", None),
        ("virus", None),
        ("other", None),
    ],
)
def test_only_what_a_person_has_pressed_is_a_complaint(kind: str, found: Complaint | None) -> None:
    assert read(complaint(ONE, kind)) == found


@pytest.mark.parametrize(
    "mail",
    [
        complaint(ONE),
        complaint(ONE, returned="text/rfc822-headers"),
        complaint(ONE, message="0100018e@mail-relay.example", sender=f"bounces+{ONE}@hall.example"),
        complaint(ONE, message="0100018e@mail-relay.example", boundary=ONE),
        complaint(ONE, message="0100018e@mail-relay.example", to=f"bounces+{ONE}@hall.example"),
    ],
)
def test_a_complaint_names_no_person_and_our_own_id_finds_the_mail(mail: bytes) -> None:
    assert read(mail) == Complaint(ONE)


def test_a_complaint_about_somebody_elses_mail_is_ignored() -> None:
    for message in (f"{ONE}@hall.example.org", f"{ONE}@other.example", "x"):
        assert read(complaint(ONE, message=message)) is None


def test_bounce_is_matched_even_if_a_relay_changed_the_message_id() -> None:
    mail = report(ONE, to=NOBODY, message="x").replace(b"Subject: news", f'X: y; boundary="=_{ONE}"'.encode())
    assert read(mail) == Report(ONE, "5.1.1")


PIECES = st.sampled_from([report(ONE)[start : start + 200] for start in range(0, len(report(ONE)), 100)])


@given(st.lists(PIECES | st.binary(max_size=50), max_size=20).map(b"".join))
def test_parser_survives_arbitrary_input(mail: bytes) -> None:
    found = read(b"Content-Type: multipart/report; boundary=4BF3C2A1.1772600767/mx.example.org\r\n" + mail)
    assert found is None or found.delivery == ONE
