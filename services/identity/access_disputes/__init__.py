"""Reports about the access log. If an entry looks wrong to a citizen, they report it, and an auditor checks and answers
it."""
