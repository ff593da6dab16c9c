"""API routes and schemas for joint cases."""
