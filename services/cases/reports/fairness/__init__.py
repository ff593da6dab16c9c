"""Fairness statistics: whether older people, or people with another identity document than most, are sent back or
refused more often. Only aggregates are stored."""
