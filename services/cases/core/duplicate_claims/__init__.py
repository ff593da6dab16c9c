"""Duplicate claim detection: finds other cases in which somebody asks for the same thing, such as a refund for the same
invoice."""
