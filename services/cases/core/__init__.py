"""What all subdomains share: a case's row, its history, access to it, and the transaction."""
