"""Rules that propose questions for an office's blank form. An editor checks every proposal. Begin at `proposer`.

A blank's text is untrusted, so each pattern has bounded repeats, or a possessive one that starts once in a run.
"""
