"""An SMTP connection to a mail server, with command pipelining."""

from __future__ import annotations

import smtplib
from collections.abc import Sequence
from contextlib import suppress
from typing import Any, Final

RESPONSE_SECONDS: Final = 10
_SCANNING_SECONDS: Final = 25
"""How long we wait for the server's response after it has got a mail. It may check the mail before it responds (RFC
5321, section 4.5.3.2.6). With a longer wait, another process could take over the mail and send it, too."""

_START_INPUT: Final = 354
"""The code with which a server responds to `DATA` if it waits for the mail now."""
_ACCEPTED: Final = (250, 251)
"""The codes with which a server responds to `RCPT TO` if it accepts the recipient."""


class SmtpConnection(smtplib.SMTP):
    """An SMTP connection that remembers whether the server may have got the whole mail (`has_mail`). If the connection
    breaks, this says whether the mail may have been sent.

    Most servers support pipelining (RFC 2920). They then get the sender, the recipient and `DATA` together, so that a
    mail waits for two responses instead of four. smtplib still gives the commands one by one: those that were sent
    ahead are not sent again, and only their responses are read.
    """

    has_mail = False
    _following: tuple[str, ...] = ()
    """The commands that can be sent together with the next `MAIL FROM`."""
    _ahead: tuple[str, ...] = ()
    """The commands that were sent, and whose responses are not read yet."""

    def sendmail(self, from_addr: str, to_addrs: Any, msg: Any, *options: Any, **more: Any) -> dict[str, Any]:
        self.ehlo_or_helo_if_needed()
        if isinstance(to_addrs, str) and self.has_extn("pipelining"):
            self._following = (f"rcpt TO:{smtplib.quoteaddr(to_addrs)}", "data")
        try:
            return super().sendmail(from_addr, to_addrs, msg, *options, **more)
        finally:
            self._following = ()

    def mail(self, sender: str, options: Sequence[str] = ()) -> tuple[int, bytes]:
        self._expect(has_mail=False, within=RESPONSE_SECONDS)
        return super().mail(sender, options)

    def data(self, msg: Any) -> tuple[int, bytes]:
        self._expect(has_mail=True, within=_SCANNING_SECONDS)
        try:
            return super().data(msg)
        except smtplib.SMTPDataError:
            # the server still has the sender and the recipient, and smtplib does not take them back here
            with suppress(smtplib.SMTPServerDisconnected):
                self.rset()
            raise

    def putcmd(self, cmd: str, args: str = "") -> None:
        command = f"{cmd} {args}" if args else cmd
        # some releases of Python write `to:`, and others `TO:`
        if self._ahead and command.lower() == self._ahead[0].lower():
            self._ahead = self._ahead[1:]
            return
        self._read_rest()
        commands = (command, *self._following) if cmd == "mail" else (command,)
        if any(sign in each for each in commands for sign in "\r\n"):
            raise ValueError("an address contains a line break")
        self._ahead = commands[1:]
        self.send("".join(f"{each}\r\n" for each in commands))

    def close(self) -> None:
        self._ahead = ()
        super().close()

    def _read_rest(self) -> None:
        """Read the responses to commands that were sent ahead, because the server has refused an earlier one. If the
        server still waits for the mail and has accepted no recipient, end the mail without content (RFC 2920, section
        3.1).

        If the server has accepted a recipient, that would send them an empty mail. So the connection is closed instead.
        """
        has_recipient = False
        while self._ahead:
            command, *rest = self._ahead
            self._ahead = tuple(rest)
            code, _ = self.getreply()
            if command != "data":
                has_recipient = code in _ACCEPTED
            elif code == _START_INPUT and has_recipient:
                self.close()
                raise smtplib.SMTPServerDisconnected("the server waits for a mail that it must not send")
            elif code == _START_INPUT:
                self.send(".\r\n")
                self.getreply()

    def _expect(self, has_mail: bool, within: float) -> None:
        self.has_mail = has_mail
        if self.sock is not None:
            self.sock.settimeout(within)


class TlsSmtpConnection(SmtpConnection, smtplib.SMTP_SSL):
    """The same connection as `SmtpConnection`, but with TLS from the first byte on."""
