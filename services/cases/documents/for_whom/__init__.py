"""Asks applicants for whom they apply, and checks the answer. `core.for_whom` stores it."""
