"""The setting for the places file (halls, offices and regions). Services need it if staff of a hall may work only for
the hall's region."""

from __future__ import annotations

from pathlib import Path
from typing import Annotated

from pydantic import AfterValidator, Field

from chassis.config.settings import ProcessSettings


def _require_places(file: Path) -> Path:
    """Check the file of places when the process starts. Raise `InvalidPlacesFile` if it is invalid."""
    from chassis.domain import places_file  # slow to load, and most processes with these settings have no such file

    places_file.read(file)
    return file


PlacesFile = Annotated[Path, AfterValidator(_require_places)]


class PlaceSettings(ProcessSettings):
    places_file: PlacesFile | None = Field(
        default=None,
        description=(
            "a [file with halls, offices and regions](docs/operate/install/places.md#the-places-file). If this is set, "
            "OneHall uses the file instead of the directory in the database"
        ),
    )
