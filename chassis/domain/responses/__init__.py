"""Types of RPC responses, which only our own processes share. Their names are not public.

A service builds them, the gateway reads them, and the tests' samples have them, so mypy checks the fields on all
sides. Nothing is validated at run time. A field is `NotRequired` if only some readers or some cases have it.

If the API passes a type on, OpenAPI publishes its fields with their docstrings (`gateway.api.response_models`). Times
and days are ISO 8601 strings: `Annotated[str, datetime]` says how the API describes such a string.
"""

type LanguageText = dict[str, str]
"""A text in several languages, by language. The type has a name in the OpenAPI document, so that generators of clients
make one class for all members of this type."""
