"""File attachments that applicants upload. This service stores the metadata; the gateway's file store holds the
bytes."""
