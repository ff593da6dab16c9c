"""The four-eyes principle: decides whether an action against an applicant, such as revoking a permit, needs two
officers, and stores the requests for a second one."""
