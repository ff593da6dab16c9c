"""One person's own cases at a glance: what they have to do, what is in progress, what is finished, and what is
recommended."""
