"""The page framework: `Page`, templates, middleware, CSRF protection, error handlers and form recovery."""
