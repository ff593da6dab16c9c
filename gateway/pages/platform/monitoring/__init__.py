"""What the gateway knows of the health of the platform: from its processes, its services and Prometheus."""
