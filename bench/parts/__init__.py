"""The parts of `make bench`: which benchmarks each runs, and their aims."""
