"""Letters: one PDF for the printer. Each address is printed where the envelope has its window."""
