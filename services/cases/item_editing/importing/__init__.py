"""Checks and saves an imported list, for the command and for an upload: what differs, what is gone, what to correct."""
