"""API routes and schemas for ratings."""
