"""API routes and schemas for identity checks at a counter."""
