"""Holdings: what somebody was granted, was refused or has lost, by who they are and not only by their account.

`cases` and `results` have the outcomes. This package adds only the way from an ID number to them.

People close their account, come to a counter, or let a relative apply. So the search is by the ID number in the form:
the account's is protected by another key, and is erased with the account. An applicant could type a stranger's number,
so applicants never see what is found. What was paid is read from the results, because a separate ledger would need its
own backfill, key rotation and erasure.
"""
