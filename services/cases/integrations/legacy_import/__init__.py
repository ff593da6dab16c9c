"""Data import: migrates the running cases of a department's legacy system, from the files that this system exports."""
