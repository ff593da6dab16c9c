"""Contacting applicants: an officer is asked to call if a request, question, step or decision has reached nobody."""
