"""The providers through which messages are sent. Each has a file with its code and its settings.
`services.notify.sender.provider_factory` says which providers a channel has."""
