"""The API of the halls."""
