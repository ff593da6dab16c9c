"""Damages stored data for the length of a test."""

from contextlib import contextmanager


@contextmanager
def damaged_form(driver, number):
    """Make the form of a case unreadable, and restore it afterwards."""
    (intact,) = driver.sql("SELECT content FROM case_forms WHERE key = :number", number=number)
    update = "UPDATE case_forms SET content = :content WHERE key = :number"
    driver.sql(update, content=b"\0", number=number)
    try:
        yield
    finally:
        driver.sql(update, content=intact, number=number)
