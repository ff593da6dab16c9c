"""`onehall size`: capacity planning."""
