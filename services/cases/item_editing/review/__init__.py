"""Reviews and publishes the drafts of service items, and brings earlier versions back."""
