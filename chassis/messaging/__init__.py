"""The event bus: transactional outbox, inbox, dead letters and replays."""
