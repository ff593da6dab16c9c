"""The gateway's process: its entry point, the application factory and the health checks."""
