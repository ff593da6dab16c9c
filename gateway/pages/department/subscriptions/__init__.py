"""The pages on which a department creates its subscriptions, connects its programs, and sees what they receive."""
