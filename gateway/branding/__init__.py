"""How the platform presents itself as a city's own: name, colour, logo, hotline and legal notes."""
