"""What the benchmarks share: load generation, test data, resource usage and the table of results."""
