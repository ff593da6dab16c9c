"""What is handed in, fetched and issued: attachments, declarations, evidence and results."""
