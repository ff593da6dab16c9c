"""The part `features`: times every page and every reading route of the API, as each role, in a seeded city."""
