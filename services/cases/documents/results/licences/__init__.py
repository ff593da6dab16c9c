"""What services do with a licence that somebody holds: they replace, renew or end it."""
