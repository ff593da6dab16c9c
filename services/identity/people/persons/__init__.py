"""Account self-service: people register, change their contact details, have their identity verified, export their data,
and close the account."""
