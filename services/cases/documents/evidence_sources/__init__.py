"""Sources of evidence: the registers that answer for them, their agreements, and the questions to them."""
