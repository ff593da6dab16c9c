"""Signing in at a kiosk (device authorization, RFC 8628). The person confirms the sign-in on their phone, because they
cannot safely type a password at a kiosk."""
