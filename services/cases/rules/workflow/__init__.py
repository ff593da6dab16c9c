"""The workflow of a case: its state machine, the steps of its item's procedure, permissions, and deadlines."""
