"""The record of the keys that stored data depends on."""
