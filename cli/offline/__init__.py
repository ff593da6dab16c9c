"""The command `onehall offline`. It writes an offline bundle: a folder with which a machine without the internet
installs the platform.

Each module fetches one kind of things. The scripts that install them are in `deploy/offline`.
"""
