"""Identifiers: the numbers of identity documents, phone numbers and email addresses of people. They are stored
encrypted, but a person can still be found by them."""
