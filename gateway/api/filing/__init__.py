"""API routes and schemas for service items and drafts."""
