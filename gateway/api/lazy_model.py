"""The base class of the API's schemas."""

from __future__ import annotations

import warnings

from pydantic import BaseModel, ConfigDict
from pydantic.warnings import UnsupportedFieldAttributeWarning

# FastAPI causes this warning with each parameter, and hides it only while it declares the route
warnings.filterwarnings("ignore", category=UnsupportedFieldAttributeWarning)


class LazyModel(BaseModel):
    """A model whose validator is built at its first use, like its route. Most schemas only describe responses, and
    building them all would take 7 MB."""

    model_config = ConfigDict(defer_build=True)
