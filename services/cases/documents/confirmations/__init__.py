"""Confirmations (在线确认) of forms that are filled in online."""
