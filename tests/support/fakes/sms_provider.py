"""A provider of text messages for tests. It is the one of local runs, behind HTTP."""

from __future__ import annotations

import json
import threading
from pathlib import Path
from typing import Any, cast

import httpx2
from pydantic import SecretStr

from cli.local.fakes import sms_provider
from services.notify.channels.tencent import Tencent, TencentSettings

NEEDED = {"environment": "local", "base_url": "https://hall.example"}


class Sms:
    """The provider's HTTP server. `messages` returns the texts that have arrived on phones. A test can set the
    provider's limits, and its time in `seconds`."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.seconds = 1_800_000_000.0
        self.restart()
        self.server = sms_provider.make_server("127.0.0.1", 0, cast(Any, self))
        threading.Thread(target=self.server.serve_forever, args=(0.02,), daemon=True).start()

    def restart(self, **limits: Any) -> None:
        self.provider = sms_provider.Provider(self.folder, now=lambda: self.seconds, **limits)

    def answer(self, headers: dict[str, str], body: bytes) -> dict[str, Any]:
        return self.provider.answer(headers, body)

    @property
    def url(self) -> str:
        return f"http://127.0.0.1:{self.server.server_port}"

    def messages(self) -> list[dict[str, Any]]:
        return [json.loads(path.read_text()) for path in sorted(self.folder.glob("[!.]*.json"))]

    def client(self, **changes: Any) -> Tencent:
        settings = {
            "sms_url": self.url,
            "sms_secret_id": sms_provider.SECRET_ID,
            "sms_secret_key": SecretStr(sms_provider.SECRET_KEY),
            "sms_region": "ap-guangzhou",
            "sms_app_id": sms_provider.APP_ID,
            "sms_sign_name": sms_provider.SIGN_NAME,
            "sms_templates": "zh-Hans=1000001,zh-Hant=1000002,en=1000003",
            "sms_notice_templates": "en=1000006",
            "sms_recovery_templates": "en=1000009",
            "sms_abroad_templates": "en=2000003",
        }
        http = httpx2.AsyncClient(timeout=5, trust_env=False)
        return Tencent(TencentSettings(**NEEDED | settings | changes), http, lambda: self.seconds)
