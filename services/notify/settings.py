"""The settings of the service `notify`. All processes have some more in common."""

from __future__ import annotations

from pydantic import Field, SecretStr

from chassis.config.settings import PathSecret, RpcSettings, TimeZone
from chassis.domain.deadline_settings import CalendarFile
from services.notify.cross_post_settings import PostSettings
from services.notify.gateway_api_client import ApiSettings

DEFAULT_ZONE = "Asia/Shanghai"


class NotifySettings(ApiSettings, RpcSettings, PostSettings):
    time_zone: TimeZone = DEFAULT_ZONE
    delivery_days: int = Field(
        default=365,
        ge=30,
        description="for how many days operators and staff can see which messages were sent, when and how",
    )
    letter_days: int = Field(
        default=3,
        ge=1,
        description="operators are warned of a letter that is still not posted after this many working days",
    )
    rating_reply_days: int = Field(
        default=7,
        ge=1,
        le=60,
        description="for how many days after an invitation people can rate the case with a reply",
    )
    calendar_file: CalendarFile | None = None
    sms_callback_secret: PathSecret = SecretStr("")
    wechat_token: SecretStr = SecretStr("")
