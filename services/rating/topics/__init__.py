"""Groups the texts of ratings and messages by topic, so that a department sees what many people say. This is done at
night, and names are masked in the sentences that the groups show."""
