"""The outbox relay: a process that sends the events of one service from its outbox table to the message broker. Each
service that publishes events has one. It uses neither Nameko nor eventlet."""
