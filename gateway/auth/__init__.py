"""Authentication: access tokens, session cookies and channels."""
