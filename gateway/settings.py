"""The settings that the gateway reads from its environment when it starts."""

from __future__ import annotations

import re
from ipaddress import IPv4Network, IPv6Network
from typing import Annotated, Any, Self

from pydantic import Field, SecretStr, field_validator, model_validator
from pydantic_settings import SettingsConfigDict

from chassis.config import demo_mode
from chassis.config.settings import EncryptionKey, PathSecret, ProcessSettings, RpcSettings, TimeZone
from chassis.webhooks.settings import WebhookNetworkSettings
from chassis.webhooks.ssrf_guard import parse_networks
from gateway.files.home_picture import HomePicture
from gateway.files.settings import FileSettings
from gateway.i18n import LANGUAGES

_DEMO_SECRET = demo_mode.CLIENT_SECRET
DEFAULT_PHONE = "12345"


def text_of(value: str) -> dict[str, str] | str:
    """Read a setting with a text of the tenant. It may be one text for everybody, or have one for each language, such
    as `en=Monday,zh-Hans=周一`."""
    parts = _LANGUAGES.split(value)[1:]
    return dict(zip(parts[::2], parts[1::2], strict=True)) or value


_LANGUAGES = re.compile(f"(?:^|,)({'|'.join(LANGUAGES)})=")

ServiceUrl = Annotated[str, Field(pattern=r"^https?://\S+$")]


class WechatChatSettings(ProcessSettings):
    """A class of their own lets `onehall upgrade` check them before it stops the platform."""

    wechat_token: SecretStr = Field(
        default=SecretStr(""),
        description=(
            "the token of the city's WeChat official account, whose "
            "[chat](docs/operate/connect/wechat.md#answer-in-the-chat) then answers questions; its server URL is "
            "`ONEHALL_BASE_URL` with `/callbacks/wechat`"
        ),
    )
    wechat_aes_key: SecretStr = Field(
        default=SecretStr(""),
        description=(
            "the account's EncodingAESKey, for WeChat's safe mode. The gateway requires it and `ONEHALL_WECHAT_APP_ID` "
            "with `ONEHALL_WECHAT_TOKEN`"
        ),
    )
    wechat_app_id: str = ""

    @model_validator(mode="after")
    def require_usable_wechat_key(self) -> Self:
        key = self.wechat_aes_key.get_secret_value()
        if self.wechat_token.get_secret_value() and not key:
            raise ValueError(
                "ONEHALL_WECHAT_TOKEN needs ONEHALL_WECHAT_AES_KEY: set it to the account's EncodingAESKey, and select "
                "the safe mode at WeChat"
            )
        if key and not re.fullmatch("[A-Za-z0-9+/]{43}", key):
            raise ValueError("ONEHALL_WECHAT_AES_KEY must be the 43 characters of the account's EncodingAESKey")
        if key and not self.wechat_app_id:
            raise ValueError("ONEHALL_WECHAT_AES_KEY needs ONEHALL_WECHAT_APP_ID")
        return self


class GatewaySettings(RpcSettings, WebhookNetworkSettings, FileSettings, WechatChatSettings):
    # keep empty settings for the validator below, since an empty `sms_templates` has a meaning
    model_config = SettingsConfigDict(env_ignore_empty=False)

    port: int = Field(default=8000, description="the public port")
    identity_url: ServiceUrl = Field(
        description="the URL at which the gateway calls `identity` while the broker is down"
    )
    cases_url: ServiceUrl = Field(
        description=(
            "the URL at which the gateway calls `cases` while the broker is down. `seals-cases` always uses this URL"
        )
    )
    notify_url: ServiceUrl = Field(description="the URL at which the gateway calls `notify` while the broker is down")
    rating_url: ServiceUrl = Field(description="the URL at which the gateway calls `rating` while the broker is down")
    upstreams_url: ServiceUrl = Field(
        default="http://logout-identity:8001",
        description=(
            "the URL at which the gateway asks `logout-identity` about [external "
            "logins](docs/operate/connect/external-logins.md). The default fits Compose and Kubernetes"
        ),
    )
    prometheus_url: str = Field(
        default="",
        pattern=r"^$|^https?://[^\s?#]+$",
        repr=False,
        description=(
            "the Prometheus from which the Platform page shows alerts and charts, "
            "`http[s]://[user:password@]host[:port][/prefix]`. It is called without a proxy. Compose sets it; on "
            "Kubernetes, set it in your overlay and allow the connection there"
        ),
    )
    cookie_key: EncryptionKey
    other_cookie_key: EncryptionKey | None = None
    web_client_secret: SecretStr = Field(
        default=SecretStr(_DEMO_SECRET), description="secret of the client `web`; required in production"
    )
    hall_client_secret: SecretStr = Field(
        default=SecretStr(_DEMO_SECRET),
        description="the secret of the client `hall`. Without it, the counter's pages at `/hall/` are closed in "
        "production",
    )
    app_pages_client_secret: SecretStr = Field(
        default=SecretStr(_DEMO_SECRET),
        description="the secret of the client `app-pages`. Without it, the app's pages at `/app/` are closed in "
        "production",
    )
    wechat_template: str = ""
    assistants: bool = Field(
        default=False,
        description="`on` offers [tools for assistants](docs/integrate/assistants.md) at `/mcp`, as the demo does",
    )
    departments_broker_url: str = Field(
        default="",
        pattern=r"^$|^amqps://[\w.-]+(:[0-9]{1,4}|:[1-5][0-9]{4})?/?$",
        description=(
            "the URL at which departments' clients reach the broker, such as `amqps://host:5671`. You need it if they "
            "use another address than `AMQP_URI`. The pages of subscriptions show this URL. `CertificateEnds` and "
            "`onehall doctor` warn before its certificate expires. `deploy/compose/departments.yml` sets it"
        ),
    )
    trusted_proxies: str = Field(
        default="",
        description=(
            "networks of your own proxies, such as `10.20.0.0/16,fd00::/8`, whose `X-Forwarded-For` gives the "
            "visitor's IP address for the [rate limits](docs/develop/reasons/identity.md#limits-on-guessing). Without"
            " it, OneHall uses the IP address of the connection"
        ),
    )
    clamd: str = Field(
        default="",
        pattern=r"^$|^/|^\S+:[0-9]{1,5}$",
        description=(
            "the virus scanner, `host:port` or the path of its socket (ClamAV's `clamd`, [set up for "
            "this](docs/operate/install/files.md#the-virus-scanner)). Required in production; while it is down, files "
            "wait and nobody reads them"
        ),
    )
    sms_templates: str | None = None
    sms_providers: str = ""
    sms_callback_secret: PathSecret = Field(
        default=SecretStr(""),
        description=(
            "the last path segment of the callback URL for delivery receipts ([text "
            "messages](docs/operate/connect/text-messages.md#receipts)), 20 characters or more. Without it, the "
            "callback is switched off"
        ),
    )
    push_public_key: str = Field(default="", pattern=r"^[A-Za-z0-9_-]*=?$")
    time_zone: TimeZone = Field(
        default="Asia/Shanghai",
        description=(
            "the time zone of the times on pages and in tables, and of quiet hours for people who choose no other"
        ),
    )

    place_name: str = Field(
        default="",
        description=(
            "the name of your city or county, shown beside the platform's name on every page: one text, or one for "
            "each language (`zh-Hans=广安区,zh-Hant=廣安區,en=Guang'an District`)"
        ),
    )
    place_picture: str = Field(
        default="",
        description=(
            "the path of a picture of your city or county, for the home page: an SVG, PNG, JPEG or WebP file that is "
            "two and a half times as wide as high (880 × 352), and has 100 kB or less. Phones show a strip of its "
            "middle. Without it, the page shows a drawing that fits every place"
        ),
    )
    phone: str = Field(
        default=DEFAULT_PHONE,
        max_length=40,
        description="the number that people call with questions, at the foot of every page",
    )
    phone_hours: str = Field(
        default="", description="when somebody answers calls to `ONEHALL_PHONE`: one text, or one for each language"
    )

    @model_validator(mode="before")
    @classmethod
    def _take_empty_for_unset(cls, given: dict[str, Any]) -> dict[str, Any]:
        """Leave out all settings with an empty value, because they count as not set. The only exception is
        `sms_templates`: if it is empty, no text messages are sent."""
        return {name: value for name, value in given.items() if value != "" or name == "sms_templates"}

    @model_validator(mode="after")
    def require_own_secret_in_production(self) -> Self:
        if self.is_production and self.web_client_secret.get_secret_value() == _DEMO_SECRET:
            raise ValueError("ONEHALL_WEB_CLIENT_SECRET must be set in production")
        return self

    @model_validator(mode="after")
    def require_scanner_in_production(self) -> Self:
        if self.is_production and not self.clamd:
            raise ValueError(
                "ONEHALL_CLAMD must be set in production: nobody can open an uploaded file before it was scanned"
            )
        return self

    @field_validator("place_picture")
    @classmethod
    def _require_picture(cls, value: str) -> str:
        if value:
            HomePicture.read(value)
        return value

    @property
    def has_hall(self) -> bool:
        """Whether the pages of the counter are available. In production they need a client secret of their own."""
        return not self.is_production or self.hall_client_secret.get_secret_value() not in ("", _DEMO_SECRET)

    @property
    def has_app(self) -> bool:
        """Whether the pages of the app are available. In production they need a client secret of their own."""
        return not self.is_production or self.app_pages_client_secret.get_secret_value() not in ("", _DEMO_SECRET)

    @property
    def has_sms(self) -> bool:
        """Whether the platform sends text messages. It does not if `sms_templates` is set to an empty string and no
        provider is named. Older deployments set neither of the two, and do send them."""
        return self.sms_templates != "" or self.sms_providers != ""

    @property
    def proxy_networks(self) -> tuple[IPv4Network | IPv6Network, ...]:
        return parse_networks(self.trusted_proxies)

    @field_validator("trusted_proxies")
    @classmethod
    def _require_networks(cls, value: str) -> str:
        parse_networks(value)
        return value

    @property
    def is_https(self) -> bool:
        return self.base_url.startswith("https://")

    @property
    def service_urls(self) -> dict[str, str]:
        urls = {
            "identity": self.identity_url,
            "cases": self.cases_url,
            "notify": self.notify_url,
            "rating": self.rating_url,
        }
        return {service: url.rstrip("/") for service, url in urls.items()}

    @property
    def has_own_metrics_port(self) -> bool:
        return self.http_port not in (0, self.port)

    @property
    def has_public_metrics(self) -> bool:
        """Whether the metrics can be read on the public port. This is only so in local runs."""
        return not self.is_production
