"""The slips on which invitations of new staff are printed: one PDF, to be cut apart."""
