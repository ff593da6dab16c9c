"""The delivery worker: the process that sends every message on every channel. It uses neither Nameko, eventlet nor the
message broker."""
