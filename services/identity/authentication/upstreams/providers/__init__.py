"""The kinds of upstreams: one adapter for each kind of identity provider. `registry` lists them."""
