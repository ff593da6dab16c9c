"""Public figures about ratings: a page, a file for spreadsheets, and a report for each month."""
