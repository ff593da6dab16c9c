"""People's preferences for messages: which topics they get on which channel, their quiet hours, and whether news comes
in one mail a day or a week."""
