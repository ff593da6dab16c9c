"""Evidence: documents that a department or an organisation has are fetched from it, with the citizen's consent."""
