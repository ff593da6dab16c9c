"""Letters: notifications on paper, which officers print and post to people."""
