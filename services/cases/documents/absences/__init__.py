"""Applicants' statements that they do not have a document. One stands until staff request the document."""
