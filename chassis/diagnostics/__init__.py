"""Diagnostics: the checks that `onehall doctor` and the gateway's Platform page share, and the texts of their
findings. The gateway imports this package, so it needs neither a database nor the broker."""
