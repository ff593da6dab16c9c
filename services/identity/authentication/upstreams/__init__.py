"""Federated login with external identity providers, called upstreams. Each kind of upstream has one module in
`providers`."""
