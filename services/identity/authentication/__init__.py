"""The ways to prove who somebody is, such as factors, codes and external logins, and the sessions that follow."""
