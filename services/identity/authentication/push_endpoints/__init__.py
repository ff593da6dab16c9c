"""Push endpoints: the browsers (Web Push) and WeChat chats in which a person gets notifications, besides email and
phone."""
