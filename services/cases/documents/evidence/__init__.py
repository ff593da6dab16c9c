"""Evidence: documents that a department or an organisation has are fetched from it, with the citizen's consent.

The household register is queried only with the applicant's own ID number. Otherwise a parent who applies for a child
could use the form to find out where the other parent lives.
"""
