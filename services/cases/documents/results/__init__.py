"""Results of decisions: a certificate, or the decision itself. Anybody who has the code of a result can verify it."""
