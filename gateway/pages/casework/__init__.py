"""Officers' actions on a case."""
