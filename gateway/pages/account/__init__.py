"""A person's account: registration, security, inbox, mandates and external logins."""
