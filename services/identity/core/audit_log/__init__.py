"""The audit log, called "access log" in pages, tables and RPC names. It records who viewed a citizen's data, when, in
which channel and why. Citizens can read the entries about themselves.

It is append-only and tamper-evident: the entries form a hash chain, in which each hash also covers all entries before
it.
"""
