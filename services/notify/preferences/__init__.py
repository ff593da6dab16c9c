"""People's notification preferences: which topics they get on which channel, their quiet hours, and whether they get a
daily or weekly digest."""
