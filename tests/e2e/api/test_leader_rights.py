"""Every RPC responds to a leader as to the same person without the role, except those of the report.

`tests/unit/gateway/test_access_matrix.py` shows the same of every route, and `test_access_matrix.py` tries the objects
of other people.
"""

import inspect
import uuid
from contextlib import contextmanager, suppress
from dataclasses import replace

import pytest

from chassis.db.database import Database
from chassis.domain.regional_service import RegionalService
from chassis.runtime.rpc import Rpc
from cli.demo.stories import ITEM
from onehall.contracts.actors import LEADER, Actor
from tests.support.e2e.service_settings import SERVICES, load_service_settings

pytestmark = pytest.mark.slow

REPORT_RPCS = {"cases.get_case_report"}
KNOWN = {"department": "civil-affairs", "region": "511602", "hall": "civic-centre", "item": ITEM, "code": ITEM}
BY_TYPE = {"str": str(uuid.uuid4()), "int": 1, "bool": False, "list": [], "Sequence": [], "Collection": []}


class UndoError(Exception):
    pass


class RolledBackDatabase(Database):
    """Commits nothing, so that both callers find the same data, and the other tests none of theirs."""

    @contextmanager
    def transaction(self):
        with suppress(UndoError), super().transaction() as session:
            yield session
            raise UndoError


def list_rpcs(service):
    for name, method in inspect.getmembers(service, callable):
        if any(isinstance(entrypoint, Rpc) for entrypoint in getattr(method, "nameko_entrypoints", ())):
            yield name, list(inspect.signature(method).parameters.values())[1:]


def make_argument(parameter, known):
    annotation = str(parameter.annotation)
    if parameter.name in known and annotation.startswith("str"):
        return known[parameter.name]
    if parameter.default is not parameter.empty:
        return parameter.default
    return None if annotation.endswith("None") else BY_TYPE.get(annotation.partition("[")[0], {})


@pytest.fixture(scope="module")
def call_all(platform):
    """A function that calls every RPC as an actor, and returns the error or the shape of each response."""
    urls = {service: platform.environment[f"ONEHALL_{service.name.upper()}_DATABASE_URL"] for service in SERVICES}
    databases = {service: RolledBackDatabase(url, 2) for service, url in urls.items()}

    def call_all(actor, known):
        outcomes = {}
        for service, database in databases.items():
            settings = load_service_settings(platform, service)
            for name, parameters in list_rpcs(service):
                entrypoints = service()
                entrypoints.settings, entrypoints.database = settings, database
                setattr(entrypoints, "caller" if issubclass(service, RegionalService) else "actor", actor)
                try:
                    outcome = shape(getattr(entrypoints, name)(*(make_argument(one, known) for one in parameters)))
                except Exception as error:
                    outcome = type(error).__name__
                outcomes[f"{service.name}.{name}"] = outcome
        return outcomes

    yield call_all
    for database in databases.values():
        database.dispose()


def shape(response):
    """Leave out texts and numbers, because times and new ids differ from call to call."""
    if isinstance(response, dict):
        return {key: shape(value) for key, value in response.items()}
    if isinstance(response, list):
        return [shape(value) for value in response]
    return response if isinstance(response, bool) else type(response)


def test_the_role_opens_the_report_and_no_other_rpc(call_all, people):
    known = KNOWN | {"number": people.file("citizen").json()["number"]}
    person = Actor(str(uuid.uuid4()), "web", scopes=("openid", "profile", "cases"), acr=2)
    as_citizen = call_all(person, known)

    def list_differing(**post):
        outcomes = call_all(replace(person, **post), known)
        return {name for name, outcome in outcomes.items() if outcome != as_citizen[name]}

    assert list_differing(roles=(LEADER,), leader_region="511600") == REPORT_RPCS
    assert len(list_differing(roles=("officer",), department="civil-affairs")) > 40, "the calls reach the checks"
