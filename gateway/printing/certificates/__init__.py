"""The document of a result: a PDF with a code by which anyone can verify it."""
