"""The versions of a case's answers: what was filed, and what each correction has made of it."""
