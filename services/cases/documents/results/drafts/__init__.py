"""The draft of a result: what an officer sees, completes and approves. It is never stored."""
