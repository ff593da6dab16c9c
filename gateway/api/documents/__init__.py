"""API routes and schemas for documents, declarations and evidence."""
