"""Failed searches: those that find neither a service item nor a referral to another office."""
