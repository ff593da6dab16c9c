"""The leaders' report on a month: what it says, and its PDF and workbook."""
