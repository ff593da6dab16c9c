"""Notices: the dated documents of an acceptance, a non-acceptance, a request for corrections and an extension."""
