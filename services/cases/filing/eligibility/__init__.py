"""Eligibility: checks the conditions of a service item, so that a person learns before applying which of them they do
not meet."""
