"""The checks of this service's tables, which `onehall doctor` and the Platform page share."""
