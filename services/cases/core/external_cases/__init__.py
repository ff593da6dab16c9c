"""External cases: cases that another site handles, and reports so that they appear in the person's history.

They are not in the table `cases`. One forgotten filter there would fill a worklist, escalate a deadline or count an
approval that nobody here has checked.
"""
