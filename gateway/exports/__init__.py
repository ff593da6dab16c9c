"""CSV, Excel and PDF exports."""
