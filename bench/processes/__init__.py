"""The processes that benchmarks start: the echo service and its gateway, a consumer and a subscriber."""
