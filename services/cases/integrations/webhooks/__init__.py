"""What owners of webhooks see and can do. The events themselves are sent by `chassis.webhooks`, which reads the same
tables."""
