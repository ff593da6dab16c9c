"""Partners: organisations such as banks that file cases for people whom they have identified."""
