"""The access log. It says who viewed a citizen's data, when, in which channel and why. Citizens can read the entries
about themselves.

Entries are never changed. Each one has a hash that also covers all entries before it, so changes can be noticed.
"""
