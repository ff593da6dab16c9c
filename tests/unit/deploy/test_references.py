"""`make check` finds names in comments, docstrings and docs that no longer exist, and leaves other names alone."""

import subprocess
import sys

import pytest

from deploy.check.references import find_stale
from tests.support.repository import ROOT

PROJECT = {
    "services/shop/orders/store.py": (
        '"""Once this had drop_order."""\n'
        "import yaml\n"
        'PLACED = "orders.placed"\n'
        "class Order:\n    total: int\n"
        "def add_order(): ...\n"
    ),
    "services/shop/prices.py": "def round_price(): ...\n",
    "services/shop/newest.sql": "\nCREATE TABLE orders (buyer text);\n",
    "gateway/templates/shop/cart.html": "",
}


def check(path, text):
    return find_stale(PROJECT | {path: text})


@pytest.mark.parametrize(
    "name",
    [
        *("services.shop.store", "shop.store", "baskets.store", "store.round_price", "store.drop_order"),
        *("Order.price", "Basket.total", "drop_order"),
        *("services/shop/store.py", "services/shop/baskets", "shop/store.py", "basket.html"),
    ],
)
def test_a_stale_name_is_reported_with_its_line(name):
    assert check("gateway/server/app.py", f'"""Pages.\n\nSee `{name}`."""') == [
        f"gateway/server/app.py:3: `{name}` does not exist"
    ]


@pytest.mark.parametrize(
    "name",
    [
        *("services.shop.orders.store", "shop.orders", "orders.store.add_order", "Order.total", "add_order", "prices"),
        *("services/shop/", "orders/store.py", "cart.html", "services/<service>/store.py", "gateway/static/build/a.js"),
        *("orders.placed", "orders.buyer", "yaml.safe_load", "os.walk", "crypto.randomUUID", "navigator.share"),
        *("text/plain", "127.0.0.1", "items/permit.yaml", "Content-Type"),
    ],
)
def test_a_name_that_exists_or_is_not_ours_passes(name):
    assert check("gateway/server/app.py", f'"""See `{name}`."""') == []


@pytest.mark.parametrize(
    ("path", "text"),
    [
        ("gateway/server/app.py", "LIMIT = 1  # as in services/shop/store.py."),
        ("gateway/server/app.py", 'class Page:\n    size = 1\n    """See `store.drop_order(session)`."""'),
        ("gateway/pages/home/templates.html", "{# as in\nservices.shop.store #}"),
        ("gateway/static/app.js", "// see `shop/store.py`"),
        ("Makefile", "# see `shop.store`"),
        ("docs/develop/architecture.md", "See `shop.store`."),
        ("README.md", "Run `python -m services.shop.store`."),
    ],
)
def test_every_kind_of_prose_is_read(path, text):
    assert len(check(path, text)) == 1


def test_the_changelog_may_have_old_names_and_the_manual_keys_of_json():
    assert check("CHANGELOG.md", "`services.shop.store` has moved.") == []
    assert check("README.md", "Read `buyer.name`.") == []


def test_a_renamed_parameter_is_reported_though_its_old_name_is_still_a_word():
    source = 'def show(page, {0}) -> str:\n    """Show `page`. `total` is the sum."""\n    return render(total={0})'
    assert check("gateway/server/app.py", source.format("total")) == []
    assert check("gateway/server/app.py", source.format("amount")) == [
        "gateway/server/app.py:2: `total` is no parameter"
    ]


def test_a_comment_may_name_an_attribute_of_a_variable():
    assert check("gateway/server/app.py", 'size = getattr(basket, "size")  # as `basket.size`') == []


def test_a_docstring_may_describe_the_keys_of_its_result():
    assert check("gateway/server/app.py", 'def load(page) -> dict:\n    """Load `page`. `total` is the sum."""') == []


def test_the_command_fails_until_the_name_exists(tmp_path):
    def run():
        command = [sys.executable, "-P", ROOT / "deploy/check/references.py"]
        return subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False)

    (tmp_path / "app.py").write_text("# see `store.py`\n")
    (tmp_path / ".venv").mkdir()
    (tmp_path / ".venv/store.py").touch()
    failed = run()
    assert failed.returncode == 1
    assert "app.py:1: `store.py` does not exist" in failed.stderr
    (tmp_path / "store.py").touch()
    assert run().returncode == 0
