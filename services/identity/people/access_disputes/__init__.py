"""Disputes of data accesses, called "look reports" in tables, events and RPC names. If an entry of the access log seems
wrong to a citizen, they report it, and an auditor checks and answers it."""
