"""Drafts: forms that were begun and not filed yet.

The answers are stored exactly as typed, and encrypted. A draft can be continued on any channel.
"""
