"""Messages to departments, rectifications and public statistics."""
