"""The questions in which an applicant says what an application to an imported service is for.

No result states these answers by itself, because applicants would be writing their own licences.
"""

from __future__ import annotations

from typing import Final

SUBJECT: Final = "application_subject"
APPLICATION_TEXT: Final = "application_text"
"""It is asked instead where the online application stands for a paper form."""
