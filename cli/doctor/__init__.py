"""`onehall doctor` and its checks."""
