"""Limits how often something may be tried, for each account, IP address or client. Each count is a row in PostgreSQL,
which is called a bucket."""
