"""Manages the accounts of citizens and staff: registration, self-service, recovery, roles and search."""
