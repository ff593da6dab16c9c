"""Lets a department's own case systems work on its cases: who chooses them, and who takes cases back."""
