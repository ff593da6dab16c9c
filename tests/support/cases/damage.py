"""Damages stored data for the length of a test."""

from contextlib import contextmanager


@contextmanager
def damaged_form(driver, number):
    """Make the form of a case unreadable, and restore it afterwards. A form that is not encrypted goes missing."""
    (plain,) = driver.sql("SELECT CAST(form AS text) FROM cases WHERE number = :number", number=number)
    if plain:
        update, intact, damaged = "UPDATE cases SET form = :content WHERE number = :number", plain, None
    else:
        (intact,) = driver.sql("SELECT content FROM case_forms WHERE key = :number", number=number)
        update, damaged = "UPDATE case_forms SET content = :content WHERE key = :number", b"\0"
    driver.sql(update, content=damaged, number=number)
    try:
        yield
    finally:
        driver.sql(update, content=intact, number=number)
