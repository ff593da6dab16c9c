"""Sends events to webhooks: HTTPS URLs that subscribers have given. Each service that publishes events has a process
for this.

An event is read from the queue of a subscription, stored as a row, and sent from there. It is acknowledged at the
broker when the row is committed. This package uses neither Nameko nor eventlet.

The process is separate because an endpoint may be slow or dead for a day, and its URL may point into our own network
(SSRF). It reads the same queues as an AMQP subscriber, so history, replays and lost queues need no extra code.

The cost: an endpoint gets an event twice if the process dies between the response and our commit, or if a lost queue is
refilled with events older than `ONEHALL_WEBHOOK_RETENTION_DAYS`. The events of a dead endpoint pile up in the database.
"""
