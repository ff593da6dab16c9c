"""Reading and editing bulletins."""
