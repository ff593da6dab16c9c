"""The API gateway: the only way into the platform from outside. It serves the REST API, the pages and the OAuth
endpoints. It stores no data, but calls the services (RPC) and passes their responses on."""

from gateway.http import path_converters

# importing a module with routes compiles their paths, so the converters for path parameters must be registered before
path_converters.register()
