"""Sign-in and sign-out, two-factor authentication, password reset and the OAuth endpoints."""
