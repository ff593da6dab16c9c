"""Sends events to webhooks: HTTPS URLs that subscribers have given. Each service that publishes events has a process
for this.

An event is read from the queue of a subscription, stored as a row, and sent from there. It is acknowledged at the
broker when the row is committed. This package uses neither Nameko nor eventlet.
"""
