"""The city's own data: its directory (regions, departments, offices, halls, referrals) and its site settings."""
