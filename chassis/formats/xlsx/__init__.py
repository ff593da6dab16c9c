"""Writing Excel workbooks in a subprocess."""
