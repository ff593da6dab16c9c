"""Review and signature: an officer proposes a decision, a reviewer passes it, and a signer issues it."""
