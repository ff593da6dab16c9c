"""Assertions and measurements that several test modules share."""
