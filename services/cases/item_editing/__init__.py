"""Departments edit the sources of their own service items, and publish them."""
