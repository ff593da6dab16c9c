"""Prefills a form with what the platform knows about the applicant, so that nobody has to type it again."""
