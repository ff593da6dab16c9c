"""The worker process that queries registries for evidence. The questions that it sends are rows in a table of
`documents.evidence_sources`.

A register may be slow, or down for a day. So `cases` only saves the query as an encrypted row, and this process sends
it outside of any transaction. Thus `cases` needs no outbound access, and a slow register delays no case.
"""
