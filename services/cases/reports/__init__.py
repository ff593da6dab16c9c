"""Reports for departments: statistics, monthly findings and fairness."""
