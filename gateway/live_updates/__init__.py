"""Tells open pages of a case that it has changed, and nothing more.

Some of these messages may be lost. So a page that connects again says what version it shows, and `cases` is asked for
the newest one.
"""
