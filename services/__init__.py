"""The Nameko services, each with its own database. They share only `onehall.contracts` and the message bus, and never
import each other."""
