"""Business rules that several services share. No other part of the chassis imports them."""
