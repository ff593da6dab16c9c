"""The pages on which operators make the platform their city's: its directory and its site settings."""
