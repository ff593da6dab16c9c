"""API routes and schemas for the platform's own processes."""
