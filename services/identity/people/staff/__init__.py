"""Manages staff: their roles, departments and halls, and disabled accounts. The access log records who has changed
what."""
