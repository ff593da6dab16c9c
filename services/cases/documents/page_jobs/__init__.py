"""The records of long work that gateways do for staff. The outcome of each is a file with the id of its job."""
