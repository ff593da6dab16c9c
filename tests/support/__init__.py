"""Fixtures, fakes, test drivers and sample data that several test modules share."""
