"""Lets staff find the cases of a person who has given them their ID number or phone number."""
