"""Encounters: the times when somebody was served. Each one can be rated once, whether it belongs to a case or only to a
venue."""
