"""The Nameko runtime of a service (startup, RPC, consumers, timers), and the base class of delivery workers."""
