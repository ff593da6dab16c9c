"""Live updates (server-sent events): notifies open pages of a case that it has changed, and nothing more.

Some of these messages may be lost. So a page that reconnects reports what version it shows, and `cases` is asked for
the newest one.
"""
