"""Mandate requests: requests for permission to act for another person. The person who would like to help enters a phone
number, and its owner agrees or declines."""
