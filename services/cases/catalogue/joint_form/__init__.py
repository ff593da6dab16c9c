"""Proposes the form of a joint item from the forms of its parts (docs/editors/bundles.md)."""
