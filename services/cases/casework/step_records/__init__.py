"""The record of a step: the answers to its own form, and its files. A step that asks for them cannot end without."""
