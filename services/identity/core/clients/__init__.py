"""OAuth clients: the applications that may get tokens from the platform, and the rules for registering them."""
