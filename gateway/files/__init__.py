"""File uploads: received as a stream, stored in an object store, checked, and served for download."""
