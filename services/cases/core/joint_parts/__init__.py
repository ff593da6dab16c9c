"""The parts of a joint case: their progress, which of them can begin, who may see them, and their tables."""
