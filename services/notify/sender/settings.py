"""The settings of the process that sends messages: its own, and those of every provider."""

from __future__ import annotations

from typing import Annotated, Self

from pydantic import AfterValidator, Field, SecretStr, model_validator

from chassis.config.settings import TimeZone
from services.notify.bounces.mailbox import BounceSettings
from services.notify.channels.aliyun import AliyunSettings
from services.notify.channels.chat_bots import RobotSettings
from services.notify.channels.letter import LetterSettings
from services.notify.channels.smpp import SmppSettings
from services.notify.channels.tencent import TencentSettings
from services.notify.channels.web_push import PushSettings
from services.notify.channels.wechat import WechatSettings
from services.notify.channels.weibo import WeiboSettings
from services.notify.cross_post_settings import PostSettings
from services.notify.gateway_api_client import ApiSettings
from services.notify.sender.night_hours import require_hours
from services.notify.settings import DEFAULT_ZONE

NightHours = Annotated[str, AfterValidator(require_hours)]

_SMS_PROVIDERS = {"tencent": "sms_secret_id", "aliyun": "aliyun_key_id", "smpp": "smpp_host"}
"""The providers of text messages, each with the setting that must have a value before the provider can be used."""


class SenderSettings(
    ApiSettings,
    BounceSettings,
    TencentSettings,
    AliyunSettings,
    SmppSettings,
    WechatSettings,
    PushSettings,
    LetterSettings,
    RobotSettings,
    PostSettings,
    WeiboSettings,
):
    mail_lease_seconds: int = Field(
        default=60,
        ge=1,
        description="if a replica dies, another replica takes over its messages after this many seconds",
    )
    time_zone: TimeZone = DEFAULT_ZONE
    night_hours: NightHours = Field(
        default="22:00-08:00",
        description=(
            "the hours in which non-urgent messages are held until morning. They follow the clock of "
            "`ONEHALL_TIME_ZONE`, or of the time zone that a person has chosen. Codes, security notices and "
            "confirmations of what a person has just done are sent at any hour. `never`: all messages are sent at any"
            " hour"
        ),
    )
    sms_providers: str = Field(
        default="",
        description=(
            "the providers of text messages, the preferred one first: `tencent,aliyun,smpp`. Without it, all "
            "configured providers are used in this order. The gateway needs it, too, if codes are sent by another "
            "provider than `tencent`"
        ),
    )

    @property
    def sms_order(self) -> list[str]:
        """The names of the providers of text messages that are used, the preferred one first."""
        named = [name.strip() for name in self.sms_providers.split(",") if name.strip()]
        return named or [name for name, setting in _SMS_PROVIDERS.items() if getattr(self, setting)]

    @model_validator(mode="after")
    def _require_accounts(self) -> Self:
        needed = {"wechat": ("wechat_app_id", "wechat_app_secret"), "weibo": ("weibo_token",)}
        for site in self.sites:
            for name in needed[site]:
                value = getattr(self, name)
                if not (value.get_secret_value() if isinstance(value, SecretStr) else value):
                    raise ValueError(f"ONEHALL_BULLETIN_POSTS: `{site}` needs ONEHALL_{name.upper()}")
        return self

    @model_validator(mode="after")
    def _require_providers(self) -> Self:
        order = self.sms_order
        for name in order:
            if name not in _SMS_PROVIDERS:
                raise ValueError(
                    f"ONEHALL_SMS_PROVIDERS: there is no provider `{name}`; choose from {', '.join(_SMS_PROVIDERS)}"
                )
            if not getattr(self, _SMS_PROVIDERS[name]):
                needed = f"ONEHALL_{_SMS_PROVIDERS[name].upper()}"
                raise ValueError(f"ONEHALL_SMS_PROVIDERS: `{name}` is not configured, it needs {needed}")
        if len(set(order)) < len(order):
            raise ValueError("ONEHALL_SMS_PROVIDERS: a provider is named twice")
        return self
