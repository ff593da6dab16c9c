"""Review and signature: an officer proposes a decision, a reviewer passes it, and a signer issues it.

A second set of checks for proposals would drift from those of decisions. So a proposal runs the real decision in a
savepoint, saves what it would issue, and rolls back. The review and the signature run it again. If the result or the
case's files differ, or a warning is new, the proposal is void.

Every run makes its checks for the officer who has proposed, because permissions and warnings depend on who asks. The
signer appears only as the actor in the history. They may sign a case that a colleague has, or that was delegated.
"""
