"""PostgreSQL: connections, scheduled events, rate limits and key rotation."""
