"""Consultations: an officer asks a colleague or another department for an opinion on a case, and keeps the case in the
meantime."""
