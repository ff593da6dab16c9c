"""Use cases that span several services, shared by the API and the pages."""
