"""The keys with which a service encrypts data, for tests that call its functions without the service. They decrypt
nothing elsewhere."""

from gateway.files.encryption import FileKeys
from services.cases.core.encryption import ciphers_of

KEY = "A" * 43
CIPHERS = ciphers_of(KEY)
RESULTS = CIPHERS.results
FILES_KEY = "F" * 42 + "E"
FILE_KEYS = FileKeys(FILES_KEY)
