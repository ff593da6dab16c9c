"""Data import: reads official lists of service items from spreadsheets and CSV files."""
