"""Opens service guides for online filing, and closes them again."""
