"""Rate limiting for each account, IP address or client. Each counter is a row in PostgreSQL, which is called a
bucket."""
