"""Exports of statistics about ratings and cases: CSV files, Excel workbooks, and a PDF report for each month."""
