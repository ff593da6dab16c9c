"""Contacting applicants: an officer is asked to call if a request, a question or a decision has reached nobody."""
