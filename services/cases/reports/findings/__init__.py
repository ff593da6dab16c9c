"""Monthly findings about what went wrong with cases, so that a department sees what to improve."""
