"""Delete a company's notifications from the inboxes of people whose rights no longer cover them."""

from alembic import op

revision = "0042"
down_revision = "0041"

# the company keeps its own message, and the person keeps those about the membership
DELETE = """
    DELETE FROM messages AS copy
    WHERE starts_with(on_behalf_of, 'company:') AND recipient <> on_behalf_of AND event NOT IN (
            'company.invited', 'company.representative-changed', 'company.representative-replaced',
            'company.member-removed'
        )
        AND NOT EXISTS (
            SELECT FROM company_members WHERE company = copy.on_behalf_of AND account = copy.recipient AND (
                items = '{}' OR copy.item = ANY (items)
                OR (SELECT bundle FROM bundle_parts WHERE number = copy.number) = ANY (items)
            )
        )
"""


def upgrade() -> None:
    op.execute(DELETE)
