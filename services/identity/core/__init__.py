"""What all subdomains share: accounts, clients, keys, rate limits, the audit log and the transaction."""
