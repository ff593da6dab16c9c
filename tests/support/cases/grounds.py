"""What a case's last decision rests on."""

from contextlib import contextmanager
from dataclasses import replace

import pytest

from services.cases.casework import approval_warnings
from services.cases.documents.results import store
from services.cases.documents.results.value_grounds import Issued, is_marked, list_grounds


def load_issued(driver, number):
    def load(tx):
        result, content = store.load_newest(tx.session, tx.ciphers.results, number)
        return Issued(result, content, tx.item(result.item, result.item_version))

    return driver.do(load)


def list_sources(driver, number):
    """Map each value of the result to the source of its ground, or to `statement`. Only those have a mark."""
    issued = load_issued(driver, number)
    assert issued.content.grounds.values.keys() == issued.values.keys()
    sources = {name: ground.source.value for name, ground in list_grounds(issued).items()}
    assert all(is_marked(issued.content, name) == (source == "statement") for name, source in sources.items())
    return sources


@contextmanager
def stored_as_unconfirmed(*warnings):
    """Let the approvals in this block be stored like old ones whose warnings nobody has confirmed."""
    begin = approval_warnings._begin_grounds
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(approval_warnings, "_begin_grounds", lambda *args: replace(begin(*args), unconfirmed=warnings))
        yield
