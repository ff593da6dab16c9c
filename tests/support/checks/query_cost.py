"""Checks that the cost of a list query does not grow with its table."""

from __future__ import annotations

from tests.support.checks.sql_counter import counting

# The lists whose SQL statements are counted outside `tests/integration/cross_service/test_list_query_cost.py`
OVERVIEW_LISTS = {"list_by_state", "list_declined_offers"}
STANDARD_TEXT_LISTS = {"list_standard_texts"}
NOTIFY_LISTS = {
    *("list_bulletins", "list_department_bulletins", "list_given_up", "list_texts"),
    *("list_endpoints", "list_standing"),
    # these lists are tested with letters and postal addresses
    *("list_letters", "list_postal_addresses"),
}
RATING_LISTS = {
    *("list_encounters", "list_places", "list_anonymous_ratings", "list_rating_marks"),
    *("list_rectifications", "list_said", "list_place_figures", "list_published_places", "list_all_places"),
}

MORE = 4


def require_same_cost(database, add, read):
    """Check that a list needs as many SQL statements for many rows as for one. `add` is a function that adds a row, and
    `read` one that reads the list."""
    made, rows = [], []
    for more in (1, MORE):
        for _ in range(more):
            add()
        read()
        with counting(database) as statements:
            rows.append(len(read()))
        made.append(len(statements))
    assert made[0] == made[1] <= 5
    assert rows[0] < rows[1]
