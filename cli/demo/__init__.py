"""`onehall demo`: sample data and stories."""
