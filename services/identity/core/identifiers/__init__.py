"""Identifiers: the numbers of identity documents, phone numbers and email addresses of people. They are stored
encrypted, but a person can still be found by them.

Anybody can enter any ID number or phone number. So a search at a counter ignores unconfirmed numbers, and somebody else
can still register with the same number. Registration does not reveal whether an ID number is already in use. A number
belongs to a single account only after a one-time code, the population register or a clerk has confirmed it.
"""
