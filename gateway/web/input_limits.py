"""Size limits for what people may write and upload. `cases` and `rating` check the same limits, and the pages state
them beforehand."""

MAX_DEPTH = 8
"""The maximum nesting depth of objects and lists in a form."""
MAX_NOTE = 2_000
MAX_COMMENT = 1_000
MAX_PICTURES = 3
"""The maximum number of pictures in a rating, a message or a further question."""
MAX_TOTAL_UPLOAD_BYTES = 250_000_000
"""The maximum total size in bytes of all files in one form. A proxy in front of the gateway accepts little more
(docs/operate/install/kubernetes.md)."""
MAX_WINDOW = 60
"""The longest name of the window or the person in a rating."""
MAX_REASON = 1_000
"""The longest reason that a citizen can give when they report an access to their data."""
MAX_ANSWER = 2_000
MAX_MESSAGE = 4_000
"""The longest message to a department, and the longest answer."""
MAX_TEXT = 4_000
"""The longest text that departments and citizens can write to each other about a rating."""
