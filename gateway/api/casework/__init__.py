"""API routes and schemas for officers' notes and the second officer."""
