"""Attachments, evidence and declarations."""
