"""Automatic approval (秒批): approves a case at its filing if everything is proved, and never refuses one."""
