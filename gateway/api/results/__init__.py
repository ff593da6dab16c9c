"""API routes and schemas for results and certificates."""
