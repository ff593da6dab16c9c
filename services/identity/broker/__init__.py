"""Clients' connections and permissions at the message broker."""
