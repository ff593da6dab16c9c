"""Appointments with applicants: a site visit, a hearing or an expert, for which a case is suspended."""
