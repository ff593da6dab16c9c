"""The kiosk, a machine that everybody can use. Citizens sign in with their phone, and are soon signed out again.

Its browser never gets a token or a device code: tokens stay at identity, and codes are in an encrypted cookie. The
kiosk has a layout of its own (`kiosk/layout.html`), also for pages that are otherwise the same in every channel.
"""
