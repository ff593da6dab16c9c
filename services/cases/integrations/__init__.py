"""Departments' own systems: subscriptions, webhooks, case systems, and the import of their running cases."""
