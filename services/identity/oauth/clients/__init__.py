"""OAuth clients: metadata, keys, authentication and registration."""
