"""Authentication factors: the password, and second factors (2FA) such as an authenticator app. The owner of an account
can change them here."""
