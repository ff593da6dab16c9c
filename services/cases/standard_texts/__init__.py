"""A department's standard texts, from which its officers choose what they write to people."""
