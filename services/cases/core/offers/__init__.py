"""The rows of departments' lists (免申即享), and whose they are."""
