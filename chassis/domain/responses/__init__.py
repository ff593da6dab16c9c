"""Types of RPC responses, which only our own processes share. Their names are not public.

A service builds them, the gateway reads them, and the tests' samples have them, so mypy checks the fields on all
sides. Nothing is validated at run time.

A field is `NotRequired` if only some readers or some cases have it. Times and days are ISO 8601 strings, and names map
languages to texts.
"""
