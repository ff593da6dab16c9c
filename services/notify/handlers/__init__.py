"""Turns events into notifications, with one module for each group of recipients."""
