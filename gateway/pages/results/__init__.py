"""Results, certificates and their verification."""
