"""External references: the numbers that departments' systems and partners have for cases. People find a case by each of
them."""
