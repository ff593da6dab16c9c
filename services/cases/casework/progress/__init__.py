"""Progress tracking of a case for people who are not signed in. They need a code that the applicant has."""
