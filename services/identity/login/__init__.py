"""Login: signs people in with a password, a code or a passkey, asks for a second factor if they have one, and opens the
session."""
