"""Endpoints: the browsers (web push) and WeChat chats in which a person gets notices, besides email and phone."""
