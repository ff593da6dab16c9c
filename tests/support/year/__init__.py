"""A generated year of a city: its record, the player that takes it through the services, and its recount."""
