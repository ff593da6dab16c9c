"""Statistics about cases for departments: numbers, durations and deadlines."""
