"""Makes the mails with which mail servers report that a mail could not be delivered, as Postfix writes them (RFC 3464).
Also makes those that report that somebody has pressed "spam" (RFC 5965)."""

from __future__ import annotations

ADDRESS = "bounces@hall.example"

_REPORT = """\
Return-Path: <>
Date: Wed, 4 Mar 2026 13:06:07 +0800 (CST)
From: MAILER-DAEMON@mx.example.org (Mail Delivery System)
Subject: Undelivered Mail Returned to Sender
To: {to}
Auto-Submitted: auto-replied
MIME-Version: 1.0
Content-Type: multipart/report; report-type=delivery-status;
\tboundary="4BF3C2A1.1772600767/mx.example.org"

This is a MIME-encapsulated message.

--4BF3C2A1.1772600767/mx.example.org
Content-Description: Notification
Content-Type: text/plain; charset=us-ascii

This is the mail system at host mx.example.org.

--4BF3C2A1.1772600767/mx.example.org
Content-Description: Delivery report
Content-Type: message/delivery-status

Reporting-MTA: dns; mx.example.org
X-Postfix-Queue-ID: 4BF3C2A1
Arrival-Date: Wed, 4 Mar 2026 13:06:06 +0800 (CST)

Final-Recipient: rfc822; wang@example.org
Original-Recipient: rfc822;wang@example.org
Action: {action}
Status: {status}
Diagnostic-Code: smtp; 550 said something

--4BF3C2A1.1772600767/mx.example.org
Content-Description: Undelivered Message
Content-Type: message/rfc822

Return-Path: <bounces@hall.example>
From: OneHall <no-reply@hall.example>
To: wang@example.org
Message-ID: <{message}@hall.example>
Subject: news

Dear Wang
--4BF3C2A1.1772600767/mx.example.org--
"""


def report(delivery: str, status: str = "5.1.1", action: str = "failed", *, to: str = "", message: str = "") -> bytes:
    """Return a mail that reports that one of our mails could not be delivered.

    It names our delivery in two places: the address to which the report is sent, and the `Message-ID` of our mail. `to`
    and `message` replace these.
    """
    verp = to or f"bounces+{delivery}@hall.example"
    text = _REPORT.format(to=verp, action=action, status=status, message=message or delivery)
    return text.replace("\n", "\r\n").encode()


_COMPLAINT = """\
Return-Path: <>
Date: Thu, 5 Mar 2026 09:12:44 +0800
From: <feedbackloop@mail.example.org>
Subject: FW: news
To: {to}
MIME-Version: 1.0
Content-Type: multipart/report; report-type=feedback-report;
\tboundary="part1_13d.2e68ed54_boundary"

--part1_13d.2e68ed54_boundary
Content-Type: text/plain; charset="US-ASCII"
Content-Transfer-Encoding: 7bit

This is an email abuse report for an email message received from IP 192.0.2.1
on Thu, 5 Mar 2026 08:00:00 +0800.

--part1_13d.2e68ed54_boundary
Content-Type: message/feedback-report

Feedback-Type: {kind}
User-Agent: SomeGenerator/1.0
Version: 1
Original-Mail-From: <{sender}>
Original-Rcpt-To: <redacted>
Source-IP: 192.0.2.1
Reported-Domain: hall.example

--part1_13d.2e68ed54_boundary
Content-Type: {returned}
Content-Disposition: inline

From: OneHall <no-reply@hall.example>
To: <redacted>
Message-ID: <{message}>
Subject: news
Content-Type: multipart/alternative;
 boundary="=_{boundary}"

Dear redacted
--part1_13d.2e68ed54_boundary--
"""


def complaint(
    delivery: str,
    kind: str = "abuse",
    *,
    to: str = ADDRESS,
    sender: str = "redacted",
    message: str = "",
    boundary: str = "x",
    returned: str = "message/rfc822",
) -> bytes:
    """Return a mail that reports that somebody has marked one of our mails as spam.

    The recipient's address is missing, because most providers remove it. The `Message-ID` of our mail is in the report,
    unless `message` replaces it.
    """
    named = {"message": message or f"{delivery}@hall.example", "sender": sender, "boundary": boundary}
    return _COMPLAINT.format(to=to, kind=kind, returned=returned, **named).replace("\n", "\r\n").encode()
