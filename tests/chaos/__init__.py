"""Chaos tests: something dies, freezes or is lost under load. Every committed event must still take effect exactly
once, in order per case."""
