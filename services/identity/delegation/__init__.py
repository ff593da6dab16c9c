"""Acting for somebody else: companies and mandates, and the postal addresses that their letters go to."""
