"""The cases in the report for a city's or district's leaders: a month by department and by district."""
