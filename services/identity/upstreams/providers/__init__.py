"""The kinds of upstreams. `known` lists them."""
