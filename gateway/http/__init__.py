"""The HTTP server: protocol, router, CORS, Content Security Policy and the client's IP address."""
