"""Contacting applicants: keeps a case from lapsing over a request that has reached nobody: an officer is asked to call
the applicant."""
