"""The headers that a service writes when it retries an event. A dead letter keeps them."""

from typing import Final

ATTEMPT: Final = "x-attempt"
"""How many attempts to handle the event have failed before this delivery."""

ERROR: Final = "x-error"
"""The class of the exception that ended the last of them. Never its text, which may have personal data."""
