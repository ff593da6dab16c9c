"""Forms that are generated from JSON Schema."""
