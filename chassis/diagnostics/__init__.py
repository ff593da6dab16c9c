"""Diagnostics: the checks that `onehall doctor` and the gateway's Platform page share, and the texts of their
findings. The gateway imports all modules but `table_checks` and `waiting_events`, which read databases."""
