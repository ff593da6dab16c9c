"""OpenTelemetry's standard settings for traces. The SDK reads most of them itself. They are checked here, because it
would only log a wrong one, and go on with a default."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Self

from pydantic import Field, SecretStr, model_validator
from pydantic_settings import BaseSettings, SettingsConfigDict

_PROTOCOL = "http/protobuf"
_URL = re.compile(r"https?://[^/\s]+\S*")
_HEADER = re.compile(r"\s*[\w.-]+\s*=[ -~]*")
_RATIO = re.compile(r"0?\.\d+|[01](\.0*)?")
_SAMPLERS = ("always_on", "always_off", "traceidratio")

_ENDPOINT_TEXT = (
    "switches on [traces](docs/operate/run/traces.md): the URL of the collector. The setting with `TRACES` in its name "
    "takes the whole URL, including `/v1/traces`"
)
_PROTOCOL_TEXT = f"only `{_PROTOCOL}` is supported"
_HEADERS_TEXT = "headers for the collector: `name=value,name=value`"


class TracingSettings(BaseSettings):
    """Without an endpoint nothing is checked, because the other variables may be meant for other programs."""

    model_config = SettingsConfigDict(env_ignore_empty=True, frozen=True, extra="ignore", hide_input_in_errors=True)

    otel_exporter_otlp_endpoint: str = Field(default="", description=_ENDPOINT_TEXT)
    otel_exporter_otlp_traces_endpoint: str = Field(default="", description=_ENDPOINT_TEXT)
    otel_exporter_otlp_protocol: str = Field(default="", description=_PROTOCOL_TEXT)
    otel_exporter_otlp_traces_protocol: str = Field(default="", description=_PROTOCOL_TEXT)
    otel_exporter_otlp_headers: SecretStr = Field(default=SecretStr(""), description=_HEADERS_TEXT)
    otel_exporter_otlp_traces_headers: SecretStr = Field(default=SecretStr(""), description=_HEADERS_TEXT)
    otel_sdk_disabled: str = Field(default="false", description="`true` switches traces off")
    otel_traces_exporter: str = Field(default="otlp", description="`none` switches traces off")
    otel_traces_sampler: str = Field(
        default="always_on",
        description="`always_on`, `always_off` or `traceidratio`, optionally with the prefix `parentbased_`",
    )
    otel_traces_sampler_arg: str = Field(
        default="1", description="for `traceidratio`: the share of traces that are recorded, from 0 to 1"
    )
    otel_resource_attributes: str = Field(
        default="", description="attributes of all spans, such as `deployment.environment.name=test`"
    )
    otel_service_name: str = Field(default="", description="replaces the name of the process in its spans")

    @property
    def is_enabled(self) -> bool:
        return self._is_requested and self.sampling_ratio > 0

    @property
    def sampling_ratio(self) -> float:
        if self._sampler == "traceidratio":
            return float(self.otel_traces_sampler_arg)
        return 1.0 if self._sampler == "always_on" else 0.0

    @property
    def _sampler(self) -> str:
        return self.otel_traces_sampler.lower().removeprefix("parentbased_")

    @property
    def _is_requested(self) -> bool:
        if self.otel_sdk_disabled.lower() == "true" or self.otel_traces_exporter.lower() == "none":
            return False
        return bool(self.otel_exporter_otlp_traces_endpoint or self.otel_exporter_otlp_endpoint)

    @model_validator(mode="after")
    def _require_supported(self) -> Self:
        if self._is_requested and (errors := list(self._find_errors())):
            raise ValueError("; ".join(errors))
        return self

    def _find_errors(self) -> Iterator[str]:
        if self.otel_traces_exporter.lower() != "otlp":
            yield "OTEL_TRACES_EXPORTER: only `otlp` and `none` are supported"
        name, endpoint = self._in_effect("endpoint")
        if not _URL.fullmatch(endpoint):
            yield f"{name}: write it like `http://collector:4318`"
        name, protocol = self._in_effect("protocol")
        if protocol.lower() not in ("", _PROTOCOL):
            yield f"{name}: only `{_PROTOCOL}` is supported; set that, and use the collector's HTTP port (4318)"
        name, headers = self._in_effect("headers")
        if not all(_HEADER.fullmatch(header) for header in headers.split(",") if header):
            yield f"{name}: write it like `name=value,name=value`"
        if self._sampler not in _SAMPLERS:
            yield f"OTEL_TRACES_SAMPLER: use one of {', '.join(_SAMPLERS)}"
        if self._sampler == "traceidratio" and not _RATIO.fullmatch(self.otel_traces_sampler_arg):
            yield "OTEL_TRACES_SAMPLER_ARG: write a number from 0 to 1, such as `0.1`"

    def _in_effect(self, option: str) -> tuple[str, str]:
        """Return the name and the value of an option of the exporter. The variable for traces overrides the general
        one."""
        for field in (f"otel_exporter_otlp_traces_{option}", f"otel_exporter_otlp_{option}"):
            if value := getattr(self, field):
                return field.upper(), value.get_secret_value() if isinstance(value, SecretStr) else value
        return "", ""
