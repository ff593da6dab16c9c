"""The local development platform. It runs on one machine: its own database server, its own message broker and all
processes. Supervisor (supervisord) starts them and keeps them running.

`python -m cli.local` is the command behind the Makefile. Tests start platforms of their own with the class
`Platform`. This file imports nothing, because the fake servers in this package would have to load it, too.
"""
