"""Questions to an applicant, and their answers. A question is no correction, and stops no clock."""
