"""The settings of external logins."""

from __future__ import annotations

import asyncio

import httpx2
import pytest
from pydantic import SecretStr

from services.identity.authentication.upstreams.base import SignIn
from services.identity.authentication.upstreams.providers.registry import KINDS
from tests.support.identity.zheliban import NOW


@pytest.mark.parametrize("kind", KINDS)
def test_no_secret_is_stored_in_plain_text(kind):
    options = KINDS[kind].options
    assert not [name for name in options.added_fields() if SecretStr.__name__ in str(options.model_fields[name])]


@pytest.mark.parametrize(("given", "phone"), [({"are_addresses_checked": True}, "13812345678"), ({}, None)])
@pytest.mark.parametrize("kind", ["zheliban", "zheliban-servicecode"])
def test_a_phone_number_counts_only_if_the_operator_trusts_it(kind, given, phone):
    newer = {"success": True, "data": {"accessToken": "t", "personInfo": {"userId": "1", "phone": "13812345678"}}}
    older = {"result": "0", "token": "t", "userid": "1", "mobile": "13812345678"}
    http = httpx2.AsyncClient(transport=httpx2.MockTransport(lambda _: httpx2.Response(200, json=newer | older)))
    required = {name: "x" for name, field in KINDS[kind].options.model_fields.items() if field.is_required()}
    upstream = KINDS[kind].open(KINDS[kind].options(**required, **given), http, lambda: NOW)
    assert asyncio.run(upstream.person_of(SignIn("", "", "", ""), {"ticketId": "t", "ticket": "t"})).phone == phone


def test_zheliban_verifies_nobody_unless_the_operator_trusts_its_numbers():
    about = {"userId": "1", "userName": "王芳", "idType": "ID_CARD", "idNo": "11010519491231002X"}
    response = {"success": True, "data": {"accessToken": "t", "personInfo": about}}
    http = httpx2.AsyncClient(transport=httpx2.MockTransport(lambda _: httpx2.Response(200, json=response)))
    for given in ({}, {"are_numbers_checked": True}):
        options = KINDS["zheliban"].options(app_id="x", access_key="x", secret_key="x", **given)
        upstream = KINDS["zheliban"].open(options, http, lambda: NOW)
        person = asyncio.run(upstream.person_of(SignIn("", "", "", ""), {"ticketId": "t"}))
        assert bool(person.document) is options.verifies_identity is bool(given)
