"""Companies and their members. A company is an account that nobody can sign in to: its members act for it by token
exchange."""
