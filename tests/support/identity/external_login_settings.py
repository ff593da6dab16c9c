"""The released settings of external logins."""

from __future__ import annotations

RELEASED = {
    "openid": "issuer client_id client_secret scope name_claim document_claim level_claim checked_levels face_levels"
    " groups_claim",
    "zheliban": "app_id access_key secret_key are_numbers_checked portal api script",
    "zheliban-servicecode": "service_code service_password portal api",
    "wecom": "corp_id agent_id secret contacts_secret portal app_portal api",
    "zhezhengding": "client_id app_key app_secret tenant_id organizations portal api",
}
"""The settings that 761f833 knows. It refuses a login with any other among the encrypted ones."""
