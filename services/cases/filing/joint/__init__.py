"""Joint cases (一件事一次办): one form files several cases with one common progress
(docs/integrate/api/joint-cases.md)."""
