"""The documents that an application needs, and how each one was provided: as a file, on paper or as a declaration."""
