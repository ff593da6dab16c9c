"""Links the names of materials to document types and holders (docs/editors/document-links.md)."""
