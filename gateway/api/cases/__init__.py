"""API routes and schemas for cases and their progress."""
