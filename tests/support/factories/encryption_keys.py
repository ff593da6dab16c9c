"""The keys with which a service encrypts data, for tests that call its functions without the service. They decrypt
nothing elsewhere."""

from services.cases.encryption import seals_of

KEY = "A" * 43
SEALS = seals_of(KEY)
RESULTS = SEALS.results
