"""The installed app (PWA)."""
