"""The record of the keys that stored data depends on, and the gate that lets encryption begin."""
