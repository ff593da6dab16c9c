"""`onehall-register`: a sample register of records and documents, and a checker. Neither needs a platform."""
