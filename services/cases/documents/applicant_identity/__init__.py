"""Who has filed a case, whether their identity was verified, and which services demand that."""
