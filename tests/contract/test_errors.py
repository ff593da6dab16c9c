"""An error that crosses RPC has the same class and the same arguments on the other side."""

import json

import pytest

from chassis.runtime.rpc_over_http import reply_to_caller
from onehall.contracts.errors import ERROR_OF_PATH, ServiceError

VALIDATION_ERROR = {"pointer": "/birth_date", "rule": "format", "value": "date"}
EXAMPLES = {
    "StepUpRequired": (2,),
    "NotFound": ("case", "202611240000012"),
    "NotPermitted": ("approve",),
    "ItemVersionOutdated": ("elderly-card", 2),
    "DraftChanged": ("1d7c1c52-7b5e-4f0b-9a39-0f6f3c2a9e71", 4),
    "TooManyDrafts": (20,),
    "UploadMoved": (1024,),
    "TooManyUploads": (20,),
    "ItemNotOnline": ("dog-licence",),
    "ItemIsJoint": ("birth",),
    "NotFiledHere": ("elderly-card", "civil-affairs", "511602", {"en": "Guang'an"}, [{"en": "Civic Centre"}]),
    "ActionNotAllowed": ("approve", "submitted", ["accept"]),
    "CorrectionAlreadyRequested": ("202611240000012", ["accept"]),
    "CaseChanged": ("202611240000012", 4),
    "VersionNeeded": ("assign",),
    "InvalidInput": ([VALIDATION_ERROR],),
    "IdempotencyKeyReused": ("key",),
    "CaseAlreadyRated": ("202611240000012",),
    "RatingStands": ("202611240000012",),
    "CaseNotClosed": ("202611240000012",),
    "SignInRefused": (),
    "TooManyAttempts": (30,),
    "SessionEnded": (),
    "SignInTooOld": (),
    "UsernameTaken": ("citizen",),
    "SubscriptionNameTaken": ("permits",),
    "SubscriptionEnded": ("permits",),
    "TooManySubscriptions": (100,),
    "TooManyNewSubscriptions": (200,),
    "AgreementNeeded": (["market-regulation"],),
    "FilingNotAgreed": ("elderly-card",),
    "ConsentNeeded": (),
    "ReportConflict": (2,),
    "ExternalCaseRemoved": (),
    "TooManyExternalCases": (50,),
    "TooManyStatusChanges": (10,),
    "ReplayUnderWay": ("permits",),
    "ReplayTooSoon": (60,),
    "TooManyWaiting": (100_000,),
    "DeadLettersInHand": ("permits",),
    "LocalRunsOnly": (),
    "DeliveryNotFailed": ("7", "delivered"),
    "WebhookTestUnderWay": ("hook",),
    "WebhookJustResumed": ("hook",),
    "BulletinActionNotAllowed": ("approve", "withdrawn"),
    "BulletinChanged": ("1d7c1c52-7b5e-4f0b-9a39-0f6f3c2a9e71", 4),
    "TextChanged": ("message", "k7mq-4xhd-w2pn", 3),
    "BulletinIsOwn": ("1d7c1c52-7b5e-4f0b-9a39-0f6f3c2a9e71",),
    "UnreadableForm": ("a row of case_forms is missing",),
    "ServiceUnavailable": ("database",),
}


def every_subclass(error: type[ServiceError]) -> set[type[ServiceError]]:
    return {error}.union(*(every_subclass(child) for child in error.__subclasses__()))


def test_every_error_is_in_the_table():
    ours = {
        error for error in every_subclass(ServiceError) - {ServiceError} if error.__module__ == ServiceError.__module__
    }
    assert set(ERROR_OF_PATH.values()) == ours


@pytest.mark.parametrize("error_class", ERROR_OF_PATH.values(), ids=lambda error: error.__name__)
def test_an_error_survives_an_rpc_round_trip(error_class):
    error = error_class(*EXAMPLES[error_class.__name__])
    wire = json.loads(json.dumps(reply_to_caller(None, (error_class, error, None))))["error"]
    assert wire["exc_path"] == f"contracts.errors.{error_class.__name__}"
    back = ERROR_OF_PATH[wire["exc_path"]](*wire["exc_args"])
    assert type(back) is error_class
    assert back.args == error.args


def test_an_internal_error_does_not_leak_its_message():
    error = ValueError("SELECT secret FROM accounts")
    wire = reply_to_caller(None, (ValueError, error, None))["error"]
    assert wire["exc_path"] not in ERROR_OF_PATH
    assert "secret" not in json.dumps(wire)
