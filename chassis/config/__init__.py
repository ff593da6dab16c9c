"""Settings, their fingerprints and hardening checks."""
