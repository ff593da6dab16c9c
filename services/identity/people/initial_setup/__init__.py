"""What a new platform needs first: its first operator, and the state of staff and email for the operators'
checklist."""
