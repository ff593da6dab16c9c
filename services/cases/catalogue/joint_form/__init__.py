"""The rules by which the questions and documents of parts become those of a joint item (docs/editors/bundles.md)."""
