"""File formats: Word, PDF, images and spreadsheets, and the sandbox in which untrusted files are parsed."""
