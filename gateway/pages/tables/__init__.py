"""What every page that imports a table shares: the upload, and the review with its choices."""
