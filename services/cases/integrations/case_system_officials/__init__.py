"""What departments' own case systems do on their cases, in the names of their officials."""
