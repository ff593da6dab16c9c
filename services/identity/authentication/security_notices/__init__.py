"""Security notices, which notify the owner of an account when a security setting has changed, such as the password.

Every function that changes such a setting calls `commands.notify_change` in the same transaction. So there is no change
without a notice, and no notice without a change. The function need not know to which addresses the notice goes, or what
happens when the owner answers "this was not me".
"""
