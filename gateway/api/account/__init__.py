"""API routes and schemas for the account: access log, inbox and mandates."""
