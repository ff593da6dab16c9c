"""Applying at a kiosk: tiles with services, a page for each question, and a last page with all answers.

It uses the same drafts as everywhere (`gateway.pages.filing`), so people can continue on another device. The difference
is that people touch the screen, have neither a keyboard nor files with them, and that others may stand behind them.
"""
