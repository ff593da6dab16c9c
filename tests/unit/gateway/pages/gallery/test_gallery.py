"""Only a local run has the gallery of components."""

from tests.support.gateway.fakes import FakeRpc, make_gateway_client


def test_a_local_run_has_the_gallery():
    assert "ui.button" in make_gateway_client(FakeRpc()).get("/components").text


def test_production_has_no_gallery():
    client = make_gateway_client(
        FakeRpc(), environment="production", base_url="https://hall.example", web_client_secret="own"
    )
    assert client.get("/components").status_code == 404
