"""Outbound HTTP and TLS: CA bundle, proxy and certificate expiry."""
