"""The demo's tour, which takes one case through all channels, the event bus and an outage."""
