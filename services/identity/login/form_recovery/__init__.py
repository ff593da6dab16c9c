"""Form recovery: stores forms that people sent after their session had ended, so that they need not fill them in again.
They are stored for an hour."""
