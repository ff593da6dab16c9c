"""The page on which supervisors choose how many people a decision takes, and who reviews and signs."""
