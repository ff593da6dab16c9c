"""The protocols with which the platform asks a register for a person's own record (`POST /v1/records`), and a library
for a holder's documents (`POST /v1/evidence`).

The platform and `onehall-register check` validate responses with the same code.
"""
