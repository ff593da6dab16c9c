"""API routes and schemas for a department's subscriptions, webhooks, standard texts and statistics."""
