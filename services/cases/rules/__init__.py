"""The state machine of a case, and validation. Nothing here reads the database."""
