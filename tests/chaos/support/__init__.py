"""Helpers of the chaos tests: load generators, fault injection, a broker cluster and rolling upgrades."""
