"""The subcommands of `onehall` that manage a platform."""
