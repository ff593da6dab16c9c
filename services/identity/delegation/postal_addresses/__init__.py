"""The postal addresses of people. Letters are sent there if nothing else reaches the person."""
