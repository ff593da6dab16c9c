"""API routes and schemas for messages to departments and rectifications."""
