"""The package of a case: a streamed ZIP in the BagIt layout, with a PDF for readers."""
