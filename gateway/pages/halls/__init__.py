"""The pages of the halls: opening hours, bookings, tickets, the board and statistics of waiting."""
