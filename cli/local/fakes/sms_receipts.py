"""Posts SMS delivery receipts for the local provider (`cli.local.fakes.sms_provider`), in the form in which Tencent
Cloud posts such receipts."""

from __future__ import annotations

import threading
from contextlib import suppress
from datetime import datetime, timedelta, timezone

_SECONDS = 1.0
"""How many seconds after sending a message the local provider reports that it has arrived."""

_ZONE = timezone(timedelta(hours=8))


class Receipts:
    """Posts a receipt for each delivered text message to `url`. If this fails, nothing is reported, as with the real
    provider."""

    def __init__(self, url: str) -> None:
        self._url = url

    def post_later(self, number: str, serial: str) -> None:
        threading.Timer(_SECONDS, self._post, (number, serial)).start()

    def _post(self, number: str, serial: str) -> None:
        # imported here, because no other fake server needs the HTTP client
        import httpx2

        from chassis.net.ca_bundle import internal_authorities_for

        result = {
            "user_receive_time": f"{datetime.now(_ZONE):%Y-%m-%d %H:%M:%S}",
            "nationcode": "86" if number.startswith("+86") else "",
            "mobile": number.removeprefix("+86"),
            "report_status": "SUCCESS",
            "errmsg": "DELIVRD",
            "description": "用户短信送达成功",
            "sid": serial,
        }
        verify = internal_authorities_for(self._url)
        with suppress(httpx2.HTTPError):
            httpx2.post(self._url, json=[result], timeout=5, trust_env=False, verify=verify)
