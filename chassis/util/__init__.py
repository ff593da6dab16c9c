"""Small utilities that know neither the database nor the broker."""
