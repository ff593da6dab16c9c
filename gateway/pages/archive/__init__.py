"""Case files: the pages that download them, and the wording of their PDFs, which follows that of a case's page."""
