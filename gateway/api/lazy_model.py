"""The base class of the API's schemas."""

from __future__ import annotations

from pydantic import BaseModel, ConfigDict


class LazyModel(BaseModel):
    """A model whose validator is built at its first use, like its route. Most schemas only describe responses, and
    building them all would take 7 MB."""

    model_config = ConfigDict(defer_build=True)
