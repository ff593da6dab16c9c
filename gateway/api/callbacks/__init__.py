"""Callbacks from SMS providers and WeChat."""
