"""The factors with which a person signs in: the password, and second factors such as an authenticator app. The owner of
an account can change them here."""
