"""Account recovery and password reset.

A person who has lost the password or a second factor proves who they are, and may have to wait. The owner of the
account is notified, and can answer "this was not me". This also undoes what somebody else has changed.
"""
