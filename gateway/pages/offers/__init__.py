"""Offers from a list (免申即享), for departments and for those whom they have listed."""
