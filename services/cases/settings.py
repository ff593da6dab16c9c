"""The settings of `cases` in addition to those of every process."""

from __future__ import annotations

from pydantic import Field, field_validator

from chassis.config.settings import EncryptionKey, RpcSettings
from chassis.domain.deadline_settings import DeadlineSettings
from chassis.domain.front_office_settings import FrontOfficeSettings
from chassis.domain.official_seal_settings import SealSettings
from chassis.domain.place_settings import PlaceSettings
from chassis.keys.settings import LostKeySettings
from chassis.webhooks.ssrf_guard import parse_networks


class CasesSettings(RpcSettings, DeadlineSettings, PlaceSettings, SealSettings, FrontOfficeSettings, LostKeySettings):
    cases_key: EncryptionKey = Field(
        description=(
            "32 bytes in base64url. This key encrypts forms, drafts, the free text of cases, names of files, evidence, "
            "results and requests to registers"
        )
    )
    other_cases_key: EncryptionKey | None = Field(
        default=None,
        description=(
            "a second key, only while `ONEHALL_CASES_KEY` is rotated. It can decrypt what it has encrypted before, but"
            " encrypts nothing new ([how](docs/operate/run/keys.md#rotate-a-key))"
        ),
    )
    webhook_key: EncryptionKey
    other_webhook_key: EncryptionKey | None = None
    assistant_networks: str = Field(
        default="",
        description=(
            "the networks from which the city's [assistants](docs/integrate/assistants.md#limits) call, such as "
            "`10.20.7.0/28`. For IP addresses in these networks, the rate limits on calls and on wrong progress codes "
            "are ten times as high"
        ),
    )
    fairness_figures: bool = Field(
        default=True,
        description=(
            "whether the statistics show [who fares worse](docs/integrate/api/finding-cases.md#who-fares-worse), by "
            "age and by kind of identity document. `false` deletes these statistics"
        ),
    )
    confirmation_assurance: int = Field(
        default=1,
        ge=1,
        le=3,
        description=(
            "the level of assurance that people need to [confirm a form "
            "online](docs/editors/forms.md#forms-that-are-filled-in-online). People with a lower level must print and "
            "sign the form"
        ),
    )
    answer_days: int = Field(
        default=10, ge=1, le=365, description="working days that an applicant has to reply, if no date is set"
    )

    @field_validator("assistant_networks")
    @classmethod
    def _require_networks(cls, value: str) -> str:
        parse_networks(value)
        return value
