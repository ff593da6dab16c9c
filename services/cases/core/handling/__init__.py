"""Casework: the data of the work on a case, such as staff, notes and deadlines. The rules are in `cases.workflow`."""
