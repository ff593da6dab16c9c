"""The pages on which departments edit, preview and publish their service items."""
