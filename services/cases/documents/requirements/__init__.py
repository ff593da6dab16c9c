"""The checklist: which documents an application needs, how each one is provided, and what is outstanding."""
