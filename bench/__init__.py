"""The benchmarks that `make bench` runs. Many results are ratios of two values from the same run."""
