"""The rules of work on a case: its states, the steps of its item's procedure, who may do what, and the time limits."""
