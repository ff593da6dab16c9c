"""Sources: the short form in which service items are written, and their way into the catalogue.

A source is compiled only for a new version, and never at start-up. It is stored as `json`, because `jsonb` loses the
order of questions.
"""
