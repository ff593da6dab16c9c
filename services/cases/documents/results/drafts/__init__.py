"""The draft of a result: what an officer sees, completes and approves. It is never stored.

A stored draft would have to be invalidated whenever a form, a company's name or a licence changes.
"""
