"""The Platform page, on which operators see whether all is well, and the pages that it leads to."""
