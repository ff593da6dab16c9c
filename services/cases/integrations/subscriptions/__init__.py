"""Subscriptions to the events of cases, and the agreements that allow them. The relay creates a queue for each
subscription."""
