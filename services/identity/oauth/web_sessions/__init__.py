"""The gateway's server-side sessions. Each one stores the tokens with which the gateway shows a person their pages. The
person can also act for somebody else in it."""
