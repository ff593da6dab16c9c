"""Data import: reads official lists of service items and their guides from spreadsheets and CSV files."""
