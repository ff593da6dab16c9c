"""A department's standard texts (canned responses), from which its officers choose what they write to people."""
