"""The pages on which editors turn an office's blanks into questions, and colleagues review them."""
