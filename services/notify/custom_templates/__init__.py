"""Texts of messages that operators have changed. They are used instead of the texts that come with a release
(`services/notify/templates`)."""
