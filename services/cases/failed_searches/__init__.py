"""Searches that find neither a service item nor a matter of another office."""
