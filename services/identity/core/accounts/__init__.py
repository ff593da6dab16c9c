"""Accounts of citizens and staff: their data, and the rules for user names and roles."""
