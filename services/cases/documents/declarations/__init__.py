"""Notification and commitment (告知承诺): applicants declare a fact instead of proving it. Staff check it later."""
