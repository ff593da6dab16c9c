"""The queue in a hall: lines, tickets, counters and bookings."""
