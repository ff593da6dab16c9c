"""For whom an application is made, as its applicant has said."""
