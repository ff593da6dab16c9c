"""The case page, case lists and progress."""
