"""What the commands share: output, i18n, settings and the context for calls to `identity`."""
