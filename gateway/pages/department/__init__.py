"""A department's own pages: the set-up of its services, subscriptions, statistics, letters and the staff guide."""
