"""The notification service `notify`. It sends people messages by inbox, email, SMS and other channels, and stores the
templates, people's preferences, and the delivery status of each message."""
