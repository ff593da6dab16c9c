"""Helpers of the chaos tests: load generators, fault injection and a broker cluster."""
