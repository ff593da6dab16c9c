"""The whole record of an ended case, for a review, a court or an archive."""
