"""Add companies, their members, and the gate that keeps them off until the upgrade is finished."""

from alembic import op

revision = "0053"
down_revision = "0052"


def upgrade() -> None:
    op.execute(
        """
        CREATE TABLE finished_releases (version text PRIMARY KEY, finished_at timestamptz NOT NULL DEFAULT now());
        CREATE TABLE companies (
            subject text PRIMARY KEY REFERENCES accounts (subject),
            credit_code text NOT NULL UNIQUE,
            address text NOT NULL,
            is_deregistered boolean NOT NULL DEFAULT false,
            checked_at timestamptz NOT NULL,
            candidate text,
            candidate_clerk text,
            candidate_at timestamptz
        );
        CREATE INDEX companies_by_check ON companies (checked_at);
        CREATE TABLE company_members (
            id uuid PRIMARY KEY,
            company text NOT NULL REFERENCES companies (subject),
            person text REFERENCES accounts (subject),
            role text NOT NULL,
            items text[] NOT NULL,
            named text,
            named_index bytea,
            proof text,
            needs_review boolean NOT NULL,
            offered_at timestamptz NOT NULL,
            offered_by text NOT NULL,
            accepted_at timestamptz,
            ended_at timestamptz,
            ended_by text
        );
        CREATE INDEX company_members_of_company ON company_members (company);
        CREATE INDEX company_members_of_person ON company_members (person);
        CREATE INDEX company_members_invited ON company_members (named_index) WHERE accepted_at IS NULL;
        CREATE UNIQUE INDEX company_members_once ON company_members (company, person)
            WHERE accepted_at IS NOT NULL AND ended_at IS NULL;
        CREATE UNIQUE INDEX company_members_one_representative ON company_members (company)
            WHERE role = 'representative' AND ended_at IS NULL;
        ALTER TABLE visits ADD COLUMN membership uuid;
        -- this comes last, because it locks the accounts while it reads them once
        ALTER TABLE accounts ADD CONSTRAINT companies_cannot_sign_in
            CHECK (NOT starts_with(subject, 'company:') OR password_hash IS NULL AND roles = '{}')
        """
    )
