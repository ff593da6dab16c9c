"""The setting that says whether the city has a service that puts official electronic seals on results."""

from __future__ import annotations

from pydantic import Field

from chassis.config.settings import ProcessSettings


class SealSettings(ProcessSettings):
    seal_url: str = Field(
        default="",
        pattern=r"^$|^https?://\S+$",
        description=(
            "the URL of the city's [seal service](docs/integrate/api/results.md#the-seal). Without it, results bear "
            "no electronic seal, and the process `seals-cases` is not needed"
        ),
    )
