"""Read-only tools for a city's assistants, served at `/mcp` by the Model Context Protocol.

Nobody signs in, and nothing is stored. Arguments stay out of logs and spans, because a choice can reveal a disability.
"""
