"""Takes over the running cases of a department's former system, from the files that this system exports."""
