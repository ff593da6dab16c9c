"""What rectifications and messages have in common. A rectification is the work that follows a bad rating, and a message
is a question or complaint to a department.

Both are called matters here: somebody has asked a department for something. A matter has a time limit and an answer.
Afterwards the person is asked whether they are satisfied.
"""
