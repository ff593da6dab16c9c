"""The steps of `onehall upgrade`, and the conversions: one-time changes of stored data that SQL alone cannot make.

To add a conversion:

1. Write a module here with a subclass of `conversion.Conversion`.
2. Add the class to `order.CONVERSIONS`.
3. Call `chassis.tables.request_conversions(op, "its-name")` in a migration of its service that no release has yet.

Conversions run after all migrations, on the newest schema, while no other process is connected. A new database needs
none: it is created from `newest.sql`, which has no requests.
"""
