"""The kinds of notification. Each is declared once, as a row of `services.notify.kinds.table`."""
