"""Reads tables as offices save them: workbooks of Excel, WPS and LibreOffice, and CSV files."""
