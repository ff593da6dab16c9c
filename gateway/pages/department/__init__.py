"""A department's own pages: subscriptions, statistics, standard texts and letters."""
