"""Statistics of how the required documents of decided cases have arrived, or that they have not."""
