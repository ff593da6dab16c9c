"""Browser sessions and single sign-on (SSO). If a person is signed in with a browser, they are signed in at all clients
there. When the session ends, these clients are notified."""
