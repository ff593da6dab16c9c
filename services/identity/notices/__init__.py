"""A worker process that sends logout notices, which notify clients that a person's session has ended (OpenID Connect
Back-Channel Logout 1.0). It also makes the slow outbound requests to upstreams and the population register, and syncs
staff roles."""
