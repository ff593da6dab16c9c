"""Review and signature of decisions: the rules of offices, what a case requires, and the proposed decisions."""
