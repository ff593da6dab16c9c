"""The worker process that queries registries for evidence. The questions that it sends are rows in a table of
`documents.evidence_sources`."""
