"""Problem details, the error responses that clients get: `application/problem+json` (RFC 9457).

`PROBLEM_OF_ERROR` is the only table from an exception's class to its problem. A response shows nothing of the exception
except the values that the problem's entry in the catalogue names.
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from fastapi import Request
from starlette.responses import Response

from gateway.auth.tokens import ClientNotKnown, InsufficientScope, ProofNeeded, TokenRefused
from gateway.files.store import FileMissing
from gateway.i18n import API_CATALOGUES, CATALOGUES, ApiCatalogue, Catalogue, preferred
from gateway.rpc.calls import InternalError
from gateway.web.warning_texts import describe_warning, is_approval_warning
from onehall.contracts import errors
from onehall.contracts.approval_warnings import NEED_REASON
from onehall.contracts.errors import Fault, InvalidInput, ServiceError
from onehall.contracts.external_cases import REFILL

RETRY_AFTER = "5"

_API_PREFIXES = (
    "/api/",
    "/callbacks/",
    "/oauth/token",
    "/oauth/revoke",
    "/oauth/userinfo",
    "/oauth/jwks",
    "/.well-known/",
)


@dataclass(frozen=True, slots=True)
class Problem:
    """A kind of error, with its HTTP status. `name` is the last part of the problem's type (a URL), and the key of its
    texts in the catalogues."""

    status: int
    name: str


INTERNAL = Problem(500, "internal")
CROSS_SITE = Problem(403, "cross-site")
OPENED_BY_ANOTHER = Problem(409, "opened-by-another")
HANDLED_ELSEWHERE = Problem(403, "handled-elsewhere")
OWN_CASE = Problem(403, "own-case")
OTHER_HALL = Problem(403, "other-hall")
COUNTER_ONLY = Problem(403, "counter-only")
NO_AGENTS = Problem(403, "no-agents")
ANSWER_WITHHELD = Problem(403, "answer-withheld")
PERSONS_ONLY = Problem(403, "persons-only")
DEREGISTERED = Problem(403, "deregistered")
IDENTITY_NOT_VERIFIED = Problem(403, "identity-not-verified")
APPLICANT_NOT_VERIFIED = Problem(403, "applicant-not-verified")
TOO_LARGE = Problem(413, "too-large")
URL_TOO_LONG = Problem(414, "address-too-long")
HEADERS_TOO_LARGE = Problem(431, "headers-too-large")
BROKEN_JSON = Problem(400, "broken-json")
NOT_UTF_8 = Problem(400, "not-utf-8")
EMPTY_FORM = Problem(400, "empty-form")
UNREADABLE = Problem(400, "unreadable")
UNSUPPORTED = Problem(415, "unsupported-media-type")
COMPRESSED = Problem(415, "compressed")

PROBLEM_OF_ERROR: dict[type[Exception], Problem] = {
    errors.NotFound: Problem(404, "not-found"),
    errors.NotPermitted: Problem(403, "not-permitted"),
    errors.ActionNotAllowed: Problem(409, "action-not-allowed"),
    errors.CorrectionAlreadyRequested: Problem(409, "correction-already-requested"),
    errors.CaseChanged: Problem(412, "case-changed"),
    # RFC 6585, section 3
    errors.VersionNeeded: Problem(428, "version-needed"),
    errors.InvalidInput: Problem(422, "invalid-input"),
    # draft-ietf-httpapi-idempotency-key-header, section 2.7: 422 for a key reused with another request
    errors.IdempotencyKeyReused: Problem(422, "idempotency-key-reused"),
    errors.ItemNotOnline: Problem(409, "item-not-online"),
    errors.NotFiledHere: Problem(409, "not-filed-here"),
    errors.ItemIsJoint: Problem(409, "item-is-joint"),
    errors.ItemVersionOutdated: Problem(409, "item-version-outdated"),
    # RFC 9110, section 13.1.1
    errors.DraftChanged: Problem(412, "draft-changed"),
    # tus, PATCH: "If the offsets do not match, the Server MUST respond with 409"
    errors.UploadMoved: Problem(409, "upload-moved"),
    errors.TooManyUploads: Problem(409, "too-many-uploads"),
    errors.TooManyDrafts: Problem(409, "too-many-drafts"),
    errors.CaseAlreadyRated: Problem(409, "case-already-rated"),
    errors.RatingStands: Problem(409, "rating-stands"),
    errors.CaseNotClosed: Problem(409, "case-not-closed"),
    errors.SignInRefused: Problem(401, "sign-in-refused"),
    # RFC 6585, section 4
    errors.TooManyAttempts: Problem(429, "too-many-attempts"),
    errors.SessionEnded: Problem(401, "session-ended"),
    errors.StepUpRequired: Problem(401, "step-up-required"),
    errors.SignInTooOld: Problem(403, "sign-in-too-old"),
    errors.UsernameTaken: Problem(409, "username-taken"),
    errors.SubscriptionNameTaken: Problem(409, "subscription-name-taken"),
    errors.SubscriptionEnded: Problem(409, "subscription-ended"),
    errors.TooManySubscriptions: Problem(409, "too-many-subscriptions"),
    errors.TooManyNewSubscriptions: Problem(409, "too-many-new-subscriptions"),
    errors.AgreementNeeded: Problem(403, "agreement-needed"),
    errors.FilingNotAgreed: Problem(403, "filing-not-agreed"),
    errors.ConsentNeeded: Problem(403, "consent-needed"),
    errors.ReportConflict: Problem(409, "report-conflict"),
    errors.ExternalCaseRemoved: Problem(410, "external-case-removed"),
    errors.TooManyExternalCases: Problem(429, "too-many-external-cases"),
    errors.TooManyStatusChanges: Problem(429, "too-many-status-changes"),
    errors.ReplayUnderWay: Problem(409, "replay-under-way"),
    errors.ReplayTooSoon: Problem(409, "replay-too-soon"),
    errors.TooManyWaiting: Problem(409, "too-many-waiting"),
    errors.DeadLettersInHand: Problem(409, "dead-letters-in-hand"),
    errors.LocalRunsOnly: Problem(403, "local-runs-only"),
    errors.DeliveryNotFailed: Problem(409, "delivery-not-failed"),
    errors.WebhookTestUnderWay: Problem(409, "test-under-way"),
    errors.WebhookJustResumed: Problem(409, "just-resumed"),
    errors.BulletinActionNotAllowed: Problem(409, "bulletin-action-not-allowed"),
    errors.BulletinChanged: Problem(412, "bulletin-changed"),
    errors.TextChanged: Problem(412, "text-changed"),
    errors.BulletinIsOwn: Problem(403, "bulletin-is-own"),
    errors.UnreadableForm: Problem(500, "unreadable-form"),
    errors.ServiceUnavailable: Problem(503, "unavailable"),
    # not 410, since an operator can restore the file
    FileMissing: Problem(404, "file-missing"),
    TokenRefused: Problem(401, "token-refused"),
    InsufficientScope: Problem(403, "insufficient-scope"),
    ClientNotKnown: Problem(403, "program-not-known"),
    InternalError: INTERNAL,
}

PROBLEM_OF_STATUS: dict[int, Problem] = {
    400: UNREADABLE,
    404: PROBLEM_OF_ERROR[errors.NotFound],
    405: Problem(405, "method-not-allowed"),
    408: Problem(408, "fell-silent"),
    412: Problem(412, "protocol-version"),
    413: TOO_LARGE,
    414: URL_TOO_LONG,
    415: UNSUPPORTED,
    # RFC 6585, section 3
    428: Problem(428, "precondition-required"),
    # tus, Checksum
    460: Problem(460, "checksum-mismatch"),
    431: HEADERS_TOO_LARGE,
}

# pydantic's name of a broken rule -> JSON Schema's, so that both kinds of validation share their texts
_RULES = {
    "missing": ("required", None),
    "extra_forbidden": ("additionalProperties", None),
    "greater_than_equal": ("minimum", "ge"),
    "less_than_equal": ("maximum", "le"),
    "string_too_short": ("minLength", "min_length"),
    "string_too_long": ("maxLength", "max_length"),
    "too_short": ("minItems", "min_length"),
    "too_long": ("maxItems", "max_length"),
    "literal_error": ("enum", "expected"),
    "string_pattern_mismatch": ("pattern", "pattern"),
    "unstorable": ("characters", None),
    "nested": ("maxDepth", "max_depth"),
    "date_from_datetime_parsing": ("format.date", None),
    "date_parsing": ("format.date", None),
    "date_type": ("format.date", None),
    "parameter_unknown": ("parameter.unknown", None),
    "parameter_misspelt": ("parameter.misspelt", "meant"),
    "parameter_repeated": ("parameter.repeated", None),
    "parameter_not_utf_8": ("parameter.not-utf-8", None),
}

# pydantic's name of a type error -> the JSON type that it expects
_JSON_TYPES = {
    "string_type": "string",
    "int_type": "integer",
    "int_parsing": "integer",
    "float_type": "number",
    "float_parsing": "number",
    "bool_type": "boolean",
    "bool_parsing": "boolean",
    "list_type": "array",
    "dict_type": "object",
    "model_type": "object",
    "model_attributes_type": "object",
}


def problem_of(error: Exception) -> Problem:
    """Return the kind of problem for an exception. If its class is not in the table, use the nearest parent class that
    is."""
    if isinstance(error, errors.NotPermitted) and errors.ELSEWHERE in error.args:
        return HANDLED_ELSEWHERE
    if isinstance(error, errors.NotPermitted):
        reasons = {
            errors.OWN_CASE: OWN_CASE,
            errors.OTHER_HALL: OTHER_HALL,
            errors.COUNTER_ONLY: COUNTER_ONLY,
            errors.NO_AGENTS: NO_AGENTS,
            errors.ANSWER_WITHHELD: ANSWER_WITHHELD,
            errors.PERSONS_ONLY: PERSONS_ONLY,
            errors.DEREGISTERED: DEREGISTERED,
            errors.VERIFIED_IDENTITY: IDENTITY_NOT_VERIFIED,
            errors.VERIFIED_APPLICANT: APPLICANT_NOT_VERIFIED,
        }
        for reason, problem in reasons.items():
            if reason in error.args:
                return problem
    return next((PROBLEM_OF_ERROR[kind] for kind in type(error).__mro__ if kind in PROBLEM_OF_ERROR), INTERNAL)


def is_api_request(request: Request) -> bool:
    """The path decides, and not `Accept`: the scripts of pages ask for JSON too, and show its texts to citizens."""
    return request.url.path == "/api" or request.url.path.startswith(_API_PREFIXES)


def catalogue_for(request: Request) -> Catalogue:
    language = preferred(request.headers.get("accept-language", ""))
    if is_api_request(request):
        return API_CATALOGUES[language]
    return CATALOGUES[language]


def detail_of(problem: Problem, translate: Catalogue, extensions: Mapping[str, Any]) -> str:
    """Return the text that explains a problem, with the number of the limit that was reached."""
    numbers = {name: extensions[name] for name in ("limit", "seconds") if name in extensions}
    return translate(f"problem.{problem.name}.detail", **numbers)


def respond(
    problem: Problem, translate: Catalogue, headers: dict[str, str] | None = None, **extensions: Any
) -> Response:
    body = {
        "type": f"urn:onehall:problem:{problem.name}",
        "title": translate(f"problem.{problem.name}.title"),
        "status": problem.status,
        "detail": detail_of(problem, translate, extensions),
        **extensions,
    }
    return Response(
        json.dumps(body, ensure_ascii=False),
        status_code=problem.status,
        media_type="application/problem+json",
        headers={"Content-Language": translate.language, "Vary": "Accept-Language", **(headers or {})},
    )


_RETRY_AFTER_OF_ERROR: dict[type[Exception], str] = {
    # these end by themselves within seconds or minutes, so a client may poll
    errors.ReplayUnderWay: RETRY_AFTER,
    errors.DeadLettersInHand: RETRY_AFTER,
    errors.WebhookTestUnderWay: RETRY_AFTER,
    errors.WebhookJustResumed: "10",
    errors.TooManyNewSubscriptions: "3600",
    errors.TooManyExternalCases: str(REFILL.seconds),
    errors.TooManyStatusChanges: str(REFILL.seconds),
}
"""After how many seconds a client may retry a request that came too early."""


def headers_of(error: Exception, problem: Problem) -> dict[str, str]:
    if problem.status == 503:
        return {"Retry-After": RETRY_AFTER}
    if isinstance(error, (errors.TooManyAttempts, errors.ReplayTooSoon)):
        return {"Retry-After": str(error.args[0])}
    if type(error) in _RETRY_AFTER_OF_ERROR:
        return {"Retry-After": _RETRY_AFTER_OF_ERROR[type(error)]}
    if isinstance(error, (TokenRefused, InsufficientScope)):
        return {"WWW-Authenticate": error.challenge}
    if isinstance(error, errors.CaseChanged) and len(error.args) > 1:
        return {"ETag": f'"{error.args[1]}"'}
    if isinstance(error, errors.StepUpRequired):
        # RFC 9470, section 3
        challenge = 'Bearer realm="onehall", error="insufficient_user_authentication"'
        return {"WWW-Authenticate": f'{challenge}, acr_values="{error.args[0]}"'}
    return {}


_EXTENSIONS: dict[type[Exception], tuple[tuple[str, int], ...]] = {
    errors.ActionNotAllowed: (("action", 0), ("case_status", 1), ("actions", 2)),
    errors.CorrectionAlreadyRequested: (("actions", 1),),
    errors.NotPermitted: (("needs", 1),),
    errors.CaseChanged: (("version", 1), ("changes", 2)),
    errors.ItemVersionOutdated: (("item_version", 1),),
    errors.NotFiledHere: (("department", 1), ("region", 2), ("region_name", 3), ("halls", 4)),
    errors.DraftChanged: (("revision", 1),),
    errors.TextChanged: (("revision", 2),),
    errors.AgreementNeeded: (("departments", 0),),
    errors.ReplayTooSoon: (("seconds", 0),),
    errors.TooManyAttempts: (("seconds", 0),),
    errors.TooManyDrafts: (("limit", 0),),
    errors.UploadMoved: (("offset", 0),),
    errors.TooManyUploads: (("limit", 0),),
    errors.TooManySubscriptions: (("limit", 0),),
    errors.TooManyNewSubscriptions: (("limit", 0),),
    errors.TooManyWaiting: (("limit", 0),),
    errors.TooManyExternalCases: (("limit", 0),),
    errors.TooManyStatusChanges: (("limit", 0),),
}
"""The arguments of an exception that the response to the client shows. Each has its name in the response, and its index
among the exception's arguments."""

_DETAIL_OF_NEED = {
    errors.SECOND_OFFICER: "problem.second-officer",
    errors.SIGNATURE: "problem.signature",
    errors.SIGNER: "problem.signer",
    errors.ANOTHER_OFFICER: "problem.another-officer",
    errors.ASSIGNMENT: "problem.not-assigned",
    errors.APPLICANT: "problem.only-applicant",
    errors.OTHER_SITE: "problem.other-site",
    errors.SITE_TOKEN: "problem.site-token",
}


def extensions_of(error: Exception, translate: Catalogue) -> dict[str, Any]:
    if isinstance(error, InvalidInput):
        return {"errors": translate_errors(error.faults, translate)}
    if isinstance(error, errors.StepUpRequired):
        return {"acr_values": str(error.args[0])}
    indexes = _EXTENSIONS.get(type(error), ())
    extensions = {member: error.args[index] for member, index in indexes if index < len(error.args)}
    if isinstance(error, errors.TooManyAttempts) and "seconds" in extensions:
        extensions["detail"] = translate("problem.retry-in", seconds=extensions["seconds"])
    if extensions.get("needs") in _DETAIL_OF_NEED:
        extensions["detail"] = translate(_DETAIL_OF_NEED[extensions["needs"]])
    if extensions.get("case_status") == errors.DAMAGED_PHOTO:
        extensions["detail"] = translate("result.damaged-photo")
    if extensions.get("case_status") == errors.UNSEALED:
        extensions["detail"] = translate("result.unsealed")
    if isinstance(error, errors.ActionNotAllowed) and extensions.get("action") == "export_case":
        extensions["detail"] = translate("archive.case-open")
    if isinstance(translate, ApiCatalogue) and (cause := _describe_cause(error, translate)):
        extensions["detail"] = cause
    if "actions" in extensions:
        detail, actions = translate(f"problem.{problem_of(error).name}.detail"), ", ".join(extensions["actions"])
        extensions["detail"] = translate(
            "problem.actions" if actions else "problem.no-actions", detail=detail, actions=actions
        )
    return extensions


def _describe_cause(error: Exception, translate: ApiCatalogue) -> str | None:
    """Return a `detail` that is more exact than the text of the error's problem, if there is one."""
    # Only the catalogue is public. Naming any other kind of missing thing could reveal that its parent exists.
    if isinstance(error, errors.NotFound) and error.args[:1] == ("item",):
        return translate("api.unknown-item")
    if isinstance(error, errors.NotFound) and error.args[:1] == ("joint item",):
        return translate("api.unknown-joint-item")
    if isinstance(error, InsufficientScope):
        return translate("api.missing-scope", scope=error.args[0])
    if isinstance(error, ProofNeeded):
        return translate("api.invalid-proof", reason=error.args[0])
    if isinstance(error, TokenRefused) and error.args:
        return translate("api.invalid-token", reason=error.args[0])
    return None


def translate_errors(field_errors: list[Fault], translate: Catalogue) -> list[dict[str, str]]:
    translated = []
    for field_error in field_errors:
        entry = {"pointer": field_error["pointer"], "detail": _describe_for_api(field_error, translate)}
        if field_error["rule"] == "confirm":
            entry["warning"] = str(field_error["value"])
            if is_approval_warning(entry["warning"]):
                entry["detail"] = _explain_warning(entry["warning"], translate)
        translated.append(entry)
    return translated


def _explain_warning(warning: str, translate: Catalogue) -> str:
    """Return what the officer's page says about a warning, and how to confirm it."""
    key = "api.confirm-with-reason" if warning in NEED_REASON else "api.confirm"
    return translate(key, sentence=describe_warning(warning, translate), value=warning)


def _describe_for_api(field_error: Fault, translate: Catalogue) -> str:
    """Return a sentence that says what is wrong with a value. It is for API clients, so it also lists the allowed
    values: on a page, people see the choices."""
    return describe_error(
        {**field_error, "rule": "known"} if field_error["rule"] == "enum" and field_error.get("value") else field_error,
        translate,
    )


def describe_error(field_error: Fault, translate: Catalogue) -> str:
    value = _shown(field_error.get("value"))
    keys = (f"rule.{field_error['rule']}.{value}", f"rule.{field_error['rule']}", "rule.other")
    kilobytes = int(value) // 1024 if field_error["rule"] == "maxBytes" else None
    return translate(next(key for key in keys if key in translate), value=value, kilobytes=kilobytes)


def _shown(value: Any) -> str:
    return ", ".join(map(str, value)) if isinstance(value, (list, tuple)) else str(value)


def translate_pydantic_error(field_error: dict[str, Any], translate: Catalogue) -> dict[str, str]:
    location, *path = field_error["loc"]
    kind = field_error["type"]
    if kind in ("too_long", "too_short") and isinstance(field_error.get("input"), str):
        # pydantic reports a text by this name if its type has an additional check
        kind = f"string_{kind}"
    rule, value_name = _RULES.get(kind, ("type", None))
    value = field_error.get("ctx", {}).get(value_name) if value_name else None
    if kind in _JSON_TYPES and isinstance(translate, ApiCatalogue):
        value = _JSON_TYPES[kind]
    detail = _describe_for_api({"pointer": "", "rule": rule, "value": value}, translate)
    if location == "body":
        # if the body may have one of several shapes, pydantic adds the name of the shape to the path
        return {"pointer": pointer(path[1:] if path and str(path[0])[:1].isupper() else path), "detail": detail}
    return {"parameter": str(path[0]), "detail": detail}


def pointer(path: list[str | int]) -> str:
    """Return a path within a JSON value as a JSON pointer, such as `/form/name` (RFC 6901, section 3)."""
    return "".join(f"/{str(part).replace('~', '~0').replace('/', '~1')}" for part in path)


SERVICE_ERRORS: tuple[type[Exception], ...] = (
    ServiceError,
    InternalError,
    TokenRefused,
    InsufficientScope,
    ClientNotKnown,
)
