"""Actions on a filed case, by officers and by the applicant, and the case file that they read."""
