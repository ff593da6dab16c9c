"""The server-rendered pages, grouped by subject. All pages work without scripts. `routes` lists their routers with
their paths."""
