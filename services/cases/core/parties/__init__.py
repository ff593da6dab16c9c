"""The companies that are parties of cases: the applicant, or one that a person's form states."""
