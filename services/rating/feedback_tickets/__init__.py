"""Tickets: what rectifications and messages have in common. A rectification is the work that follows a bad rating, and
a message is a question or complaint to a department.

Both are tickets ("matters" in the tables): somebody has asked a department for something. A ticket has a deadline and
an answer. Afterwards the person is asked whether they are satisfied.
"""
