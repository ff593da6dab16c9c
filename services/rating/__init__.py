"""The service `rating`: people rate how they were served, each time that they were, and everybody can read the public
statistics."""
