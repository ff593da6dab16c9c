"""An office's paper form as data: the blank that was read from a file, and where the answers are printed into it."""
