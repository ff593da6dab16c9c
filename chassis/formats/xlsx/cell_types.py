"""The kinds of cells in an Excel workbook. They have their own module, so that the gateway need not load the code that
writes workbooks."""

from __future__ import annotations

TEXT, LONG, COUNT, NUMBER, SHARE, DAY, TIME = "text", "long", "count", "number", "share", "day", "time"
PRECISE_SHARE = "precise-share"
AMOUNT = "amount"
QUANTITY = "quantity"
