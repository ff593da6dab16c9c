"""`onehall catalogue` and its subcommands."""
