"""The contracts that all parts of OneHall share: events, errors that cross RPC, the actor of a request, and the list of
services and queues. This package imports only the standard library, so that a department can use it alone."""
