"""Bounce handling: reads the mailbox to which undelivered mails are returned, and saves which of our mails did not
arrive. This runs in the process of the sender."""
