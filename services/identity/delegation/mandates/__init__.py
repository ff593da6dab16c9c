"""Mandates, the permissions to act for another person. A person gives one for a single service item or case. A guardian
has one for a child or an adult who needs care."""
