"""The management of OAuth clients on pages: operators manage all but the platform's own, and supervisors those that
read their department's events."""
