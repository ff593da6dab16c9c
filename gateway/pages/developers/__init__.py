"""The public pages for developers: the overview, and the references of the API and of the events."""
