"""The table of granted cases: the results of one service in a range of completed days."""
