"""Checks, reviews and publishes the questions of a blank, once for all services that use its file."""
