"""Custom message templates, which operators have written. They override the templates that come with a release
(`services/notify/templates`)."""
