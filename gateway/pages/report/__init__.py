"""The page of the leaders' report."""
