"""API routes and schemas for bulletins."""
