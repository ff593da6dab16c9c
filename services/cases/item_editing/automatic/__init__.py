"""How a department finds, rehearses and stops automatic approval."""
