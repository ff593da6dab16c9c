"""The data of the work on a case: staff, notes and dates. The rules are in `cases.work`."""
