"""The message catalogues have the same keys in three languages. Every key is used, and every key that is used
exists."""

from __future__ import annotations

import re
from itertools import chain
from pathlib import Path
from string import Formatter
from typing import get_args

import pytest
import yaml

from chassis.diagnostics.findings import State
from chassis.domain.case_record import InternalKind
from chassis.domain.responses import erasures, page_jobs
from chassis.domain.responses.granted_cases import RowKind
from chassis.domain.responses.proposals import Cause, Stage
from chassis.util.po_files import read_catalogue
from chassis.webhooks.sender import ERRORS
from gateway.api.authentication import SCOPES
from gateway.api.documents.evidence_schemas import CheckOutcome, EvidenceStatus
from gateway.i18n import CATALOGUES, DEFAULT, LANGUAGES, REWORDING_PREFIXES, list_catalogue_folders, preferred
from gateway.pages.account.mandates import FLASH_CODES
from gateway.pages.account.notification_preferences import ZONES
from gateway.pages.account.sessions import APP, OTHERS, SESSION
from gateway.pages.bulletins.form import LINKS, SITES
from gateway.pages.bulletins.public import KINDS
from gateway.pages.cases import cases_xlsx
from gateway.pages.documents.evidence import UNSUCCESSFUL
from gateway.pages.documents.evidence_requests import RESULTS
from gateway.pages.feedback import xlsx_exports
from gateway.pages.home import about
from gateway.pages.kiosk.start import CHOICES
from gateway.pages.platform.monitoring import diagram
from gateway.pages.platform.monitoring.capabilities import CAPABILITIES
from gateway.pages.platform.monitoring.health import Health
from gateway.pages.results import granted_xlsx
from gateway.web.page_jobs import description as job_description
from gateway.web.problems import PROBLEM_OF_ERROR, PROBLEM_OF_STATUS
from gateway.web.template_loader import list_template_files
from onehall.contracts import access, topology
from onehall.contracts.actors import CHANNELS, CHECKS, STAFF_ROLES
from onehall.contracts.errors import ERROR_OF_PATH
from onehall.contracts.identity_verification import Route
from services.cases.core.grounds.domain import SigningRole
from services.cases.core.joint_parts.domain import JointOutcome
from services.cases.documents.evidence.unusable_consents import REASONS
from services.cases.documents.results import domain as results
from services.cases.documents.results.particulars import Period
from services.cases.lists.my_cases import domain as overview
from services.cases.reports.findings import domain as findings
from services.cases.rules.workflow.states import (
    AT_HALL,
    ENDED,
    PAPER_FORMS,
    RECEIVED,
    RESULT_AT_HALL,
    RESULT_UNDER_WAY,
    RETURNED,
    SUSPENSION_REASONS,
    UNDER_WAY,
)
from services.notify.bulletins import cross_posts
from services.notify.custom_templates.commands import offered
from services.notify.domain import FALLBACKS
from services.notify.kinds import topics
from services.notify.kinds.table import kind_of
from services.notify.preferences.domain import FREQUENCIES
from services.rating.encounters import burst_detection
from services.rating.rectifications import domain as rectifications
from services.rating.rectifications.domain import STEPS
from services.rating.topics.grouping import MESSAGES, RATINGS
from tests.support.repository import ROOT, find_files

ABOUT = (("help", about.HELP), ("privacy", about.PRIVACY), ("accessibility", about.ACCESSIBILITY))
RESULT_STATUSES = (results.VALID, results.EXPIRED, results.SUPERSEDED, results.REVOKED)

ITEM_SCHEMA = Path("services/cases/catalogue/item-schema.yaml")
FINDINGS = (
    *(f"{findings.SLOW}-{who}" for who in (findings.STAFF, findings.APPLICANT, findings.DEPARTMENT, findings.REGISTER)),
    *(findings.MISSING, findings.NOT_ACCEPTED, findings.COUNTER, "search"),
    *(f"said-{about}" for about in (RATINGS, MESSAGES)),
)
PAPERS = (AT_HALL, UNDER_WAY, RECEIVED, RETURNED, RESULT_UNDER_WAY, RESULT_AT_HALL)
KEY_PREFIXES = (
    *("place-kind.", "place-kinds.", "place-import.ask-", "place-figures.shown-", "published-places.good-"),
    *("erasure.kind-", "erasure.reason-", "erasure.state-"),
    *("case-notice.title.", "case-notice.opening.", "case-notice.row.", "case-notice.seal.", "case-notice.copy."),
    "opening.office-lacks-", "job-kind.", "job-stage.", "job-status.",
    *("paper.", "paper-for-staff.", "counter-paper.", "work.paper-"),
    *("for-whom.account.", "for-whom.choice.", "for-whom.relation.", "for-whom.title.", "item-relation."),
    "blank-unreadable.", "once-per.", "held-by.",
    *("automatic.reason.", "automatic.state.", "automatic.effect."),
    *(f"grounds.{family}." for family in ("check", "outcome", "proof", "source", "warning")),
    "grounds.signature.", "work.for-", "work.proposed-",
    *(f"archive.{family}-" for family in ("check", "gap", "identity", "kind", "origin", "role", "route")), "retention.",
    *("handling.", "item-handling.", "opening-doubt.", "import-kind.", "import-status.", "import-column."),
    *("booking.calendar", "booking.conflict-", "booking.documents-", "booking.fault-", "booking.state-"),
    "queue.do-",
    *("record-state.", "register-state."),
    *("offer-column.", "offer-list-status.", "offer-obstacle.", "offer-state."),
    "queue.fault-",
    "queue.state-",
    "lines.field-", "own-files.part.",
    "company-role.", "company-rights.", "company-done.", "company-fault.", "company-stage.", "company-stage-query.",
    "guardian-done.", "guardian-obstacle.", "guardian-proof.",
    "counter-next.", "counter-button.", "counter-done.",
    "not-sent.", "stands.", "pause.", "happened.", "way.",
    "opinion-column.", "opening-",
    "cases-filter.", "cases-states.", "case-column.", "due-filter.", "assigned.", "sort.", "figures.",
    "at-work.", "audience.", "level.", "days.", "step-role", "where.",
    "action", "actor", "attempt-error", "channel", "delivery", "department", "ended-by", "event", "heard",
    "assurance.", "kind", "looked-at", "looked-by", "mandate.", "mandate-told", "problem", "purpose", "rule", "scope",
    "score", "source", "status", "told", "device-fault", "device-result", "device-title", "hall-fault", "kiosk-result",
    "joint-outcome",
    "hall-assurance-fault", "kiosk-choice.", "kiosk-title",
    "raised-by", "register-code", "register-field", "registry.", "second.by",
    "second.code", "browser.", "new-staff.by.", "change.", "sessions-follows", "sessions-told", "due.", "staff-change",
    "audit-kind.", "audit-method.",
    "file-status", "client-name", "part.", "papers.", "paper-form.", "check.",
    "delivered-by.", "suspension.", "work.shown-", "work.assigned-", "work.choose-", "case.step-", "progress.awaited-",
    "progress.stands-",
    "evidence-status.", "evidence.key-", "evidence.now-", "evidence.answer-", "evidence.expired",
    "identity-document.", "evidence.changed", "evidence.unfit", "check-outcome.", "unused-consent.",
    "offer.by-", "offer.from-", "offer.settled-", "own-licence.verified-", "waiver.",
    "texts.field-", "texts.channel-", "texts.done-",
    "text-use.", "role-hint.", "standard-texts.field-", "standard-texts.done-", "systems.done-",
    "bulletin-kind.", "bulletin-status.", "bulletin.links-", "bulletins-staff.",
    "bulletin-site.", "bulletin-posts.",
    "result-status.", "revocation.", "result.opening-", "result.see-", "verify.is-",
    "licence-effect.", "licence-outcome.",
    "result.seal-", "seal-fault.",
    "additions.change-", "additions.state-", "suggestion.",
    "message-", "message.ask-", "message.choose-", "message.solved-",
    "by.", "topic.", "topic-hint.", "digest.", "public-figures.",
    "came-back.", "no-letter.", "letters-done.", "postal.", "postal-done.",
    "fairness.", "age-group.", "city.kind.", "city-site.",
    "served.", "said-in.", "reason.", "about.", "mark.", "rated-places.name-", "bursts.burst-", "rating.held-",
    "theme.", "waiting.", "waiting-day.", "waiting-button.", "done.", "offers.why-",
    "preview.", "help.", "privacy.", "accessibility.", "staff-guide.",
    "entries.", "checklist.step.", "checklist.setting.", "checklist.connection.", "checklist.without.",
    "verified-identity.", "link-state.", "document-holder.", "result-effect.", "changed-fact.", "change-failed.",
    "item-field.", "item-hint.", "item-option.", "item-answer.", "item-refused.", "item-concerns.",
    "costs.per-", "editor.tab-", "editor.kind-", "editor.label-", "editor.known-", "editor.group-",
    "staff-case.reason-",
    "task.", "answer-source.", "answer-source-theirs.", "office.",
    "refusal.sure-", "refusal.told-", "refusal.ends-", "refusal.yes-", "second-officer.act-", "second-officer.confirm-",
    "api.problem.", "api.rule.", "api-section.", "api-task.", "demo-program.", "developers.way-",
    "handover.", "demo-role.", "demo-does.", "tour-do.", "tour-open.", "tour-step.", "tour-why.",
    "tour-done.", "tour-site.",
    "withholding.ask-", "withholding.hint-", "withholding-approved.", "withholding-refused.",
    "remains.", "acted.", "good.", "close-becomes.", "family-asked.", "family-next.", "family-row.", "family-detail.",
    "item-key.", "item-value.", "review.do-", "review.status-", "review.would-", "versions.from-",
    "doubt.", "receipt.handed-", "collection.", "item-collection.", "result.on-paper-",
    "editor.if-", "editor.or-",
    *(f"online-forms.{family}-" for family in ("done", "make", "signer", "state", "use")),
    *REWORDING_PREFIXES, "answer-withheld.",
    *(f"proposal-{family}." for family in ("action", "cause", "done", "outcome", "step", "waits")),
    "form-doubt.", "online-form.by-",
    "arrived.", "arrived-match.", "confirm-help.", "upstream-look.", "upstream-told.", "upstream.not-",
    "appointment.kind-", "appointment.its-", "opinion.end-", "finding.", "finding-outcome.",
    *(f"sheet-{family}." for family in ("colour", "doubt", "fault", "marked", "option", "reason", "unit")),
    "key-figure.", "figure-definition.", "trend.", "sheet-name.", "alert.",
    *(f"trace.{family}-" for family in ("advice", "open", "problem", "state", "verdict")), "trace-",
    "platform-health.", "platform-part.", "platform-state.", "platform-works.",
    *(f"client-{family}." for family in ("about", "add", "authentication", "change", "effect", "fault", "kind")),
    "client-scope.", "client-status.", "client-sure.", "system-scope.",
    "report-figure.", "concern.", "indicator.",
    "granted-column.", "granted-entered-by.", "granted-kind.", "granted-period.", "result-entry.",
    "usage.count-", "usage.handed-over",
    "workbook.rule-", "workbook.field-", "workbook.kind-", "workbook.change-", "workbook.invited-", "workbook.cli-",
    "rectification-", "rectification.shown-", "rectification.next-", "rectification.own-", "rectification.link-",
)  # fmt: skip
"""The beginnings of keys of translations that end with a code, such as that of a status. Tests below check that all of
these keys exist."""

OFFICE_WORD = re.compile("办件|受理|办结|补正|申报|主体|辦件|辦結|補正|申報|主體")


def sources() -> str:
    files = chain(list_template_files().values(), find_files("gateway", "*.py"))
    return "\n".join(path.read_text() for path in files)


def test_all_languages_have_the_same_keys() -> None:
    assert {language: catalogue.keys for language, catalogue in CATALOGUES.items()} == dict.fromkeys(
        LANGUAGES, CATALOGUES[DEFAULT].keys
    )


def test_a_text_is_in_the_same_folder_in_all_languages() -> None:
    for folder in list_catalogue_folders():
        assert read_catalogue(folder, "en").keys() == read_catalogue(folder, "zh-Hans").keys(), folder


def test_every_key_that_is_used_exists() -> None:
    text = sources()
    for function in ("t", "translate"):  # in templates, and in Python
        used_keys = set(re.findall(rf"""\b{function}\(\s*"([a-z][a-zA-Z.-]+[a-z])"[,)\s]""", text))
        assert len(used_keys) > 20, f"hardly any call of {function}() is found"
        assert used_keys <= CATALOGUES[DEFAULT].keys


def test_no_key_is_unused() -> None:
    quoted = set(sources().split('"'))
    fixed = {key for key in CATALOGUES[DEFAULT].keys if not key.startswith(KEY_PREFIXES)}
    assert fixed - quoted == set()


def test_the_worklist_and_the_case_file_have_a_text_for_every_code_of_a_proposal() -> None:
    codes = {
        "work.for-": get_args(Stage),
        "work.proposed-": ("approve", "refuse"),
        "proposal-cause.": get_args(Cause),
        "archive.kind-": get_args(InternalKind),
        "grounds.signature.": list(SigningRole),
    }
    assert {f"{prefix}{code}" for prefix in codes for code in codes[prefix]} <= CATALOGUES[DEFAULT].keys


def test_every_staff_override_has_a_base_key() -> None:
    keys = CATALOGUES[DEFAULT].keys
    assert {key for key in keys if key.startswith("office.") and key.removeprefix("office.") not in keys} == set()


def test_every_text_for_enquiries_and_reports_replaces_one_that_exists() -> None:
    keys = CATALOGUES[DEFAULT].keys
    assert {key.partition(".")[2] for key in keys if key.startswith(REWORDING_PREFIXES)} - keys == set()


def list_citizens_keys() -> list[str]:
    """Return the keys below the headings that end with "(for citizens)" in the Simplified catalogues."""
    keys = []
    for folder in list_catalogue_folders():
        for section in (folder / "zh-Hans.po").read_text("utf-8").split("\n# "):
            if section.partition("\n")[0].endswith("(for citizens)"):
                keys += re.findall(r'^msgid "(.+)"', section, re.MULTILINE)
    return keys


@pytest.mark.parametrize("language", ["zh-Hans", "zh-Hant"])
def test_texts_for_citizens_have_no_office_jargon(language: str) -> None:
    catalogue = CATALOGUES[language]
    keys = list_citizens_keys()
    assert len(keys) > 1_000, "headings have lost their mark"
    keys += [key for key in catalogue.keys if key.startswith(("happened.", "event.case."))]
    assert [key for key in keys if OFFICE_WORD.search(catalogue(key))] == []


def test_each_message_is_translated_with_the_same_placeholders() -> None:
    def is_whole(key: str) -> bool:
        sentences = [catalogue(key) for catalogue in CATALOGUES.values()]
        fields = {frozenset(name for _, name, _, _ in Formatter().parse(sentence) if name) for sentence in sentences}
        return all(map(str.strip, sentences)) and len(fields) == 1

    assert CATALOGUES[DEFAULT].keys
    assert [key for key in sorted(CATALOGUES[DEFAULT].keys) if not is_whole(key)] == []


def item_words() -> dict[str, list[str]]:
    """Return the words that the schema of service items allows in some fields. The keys of their translations begin
    with the keys of this dictionary."""
    schema = yaml.safe_load(ITEM_SCHEMA.read_text(encoding="utf-8"))["properties"]
    return {
        "kind": schema["kind"]["enum"],
        "audience": schema["audience"]["enum"],
        "level": schema["level"]["enum"],
        "theme": schema["themes"]["items"]["enum"],
        "scope-of": schema["cross_region"]["properties"]["scope"]["enum"],
        "step-role": schema["steps"]["items"]["properties"]["role"]["enum"],
        "days": [f"{unit}{one}" for unit in schema["day_unit"]["enum"] for one in ("", "-one")],
    }


def test_every_code_has_a_translation() -> None:
    errors = [PROBLEM_OF_ERROR[error] for error in ERROR_OF_PATH.values()]
    expected = {
        *(f"platform-health.{health}" for health in Health),
        *(f"platform-state.{state}" for state in State),
        *(f"platform-part.{part}" for part in (*diagram.CHANNELS, *topology.SERVICES, "gateway", "broker")),
        *(f"platform-works.{capability.name}" for capability in CAPABILITIES),
        *(f"evidence-status.{status}" for status in get_args(EvidenceStatus)),
        *(f"joint-outcome.{outcome}" for outcome in JointOutcome),
        *(f"check-outcome.{outcome}" for outcome in get_args(CheckOutcome)),
        *(f"evidence.now-{status}" for status in UNSUCCESSFUL),
        *(f"evidence.answer-{result}" for result in RESULTS),
        *(f"unused-consent.{reason}" for reason in REASONS),
        *(f"event.{event.type}" for event in topology.history_of("cases")),
        *(f"happened.{event.type}" for event in topology.history_of("cases") if event.type.startswith("case.")),
        *(f"pause.{reason}" for reason in ("-", *SUSPENSION_REASONS)),
        *(f"actor.{role}" for role in ("citizen", "agent", "system", *STAFF_ROLES)),
        *(f"attempt-error.{word}" for word in ERRORS),
        *(f"device-{part}.{word}" for part in ("title", "result") for word in ("approved", "denied")),
        *(f"device-fault.{word}" for word in ("unknown", "limited")),
        *(f"kiosk-{part}.{word}" for part in ("title", "result") for word in ("denied", "expired")),
        *(f"kiosk-choice.{choice}{part}" for choice in (*CHOICES, "records") for part in ("", "-hint")),
        *(f"hall-fault.{word}" for word in ("format", "unknown", "limited", "phone", "code", "code-limited")),
        *(f"looked-by.{role}{of}" for role in access.ROLES for of in ("", "-of")),
        *(f"mandate-told.{notice}" for notice in FLASH_CODES),
        *(f"sessions-{part}.{what}" for part in ("follows", "told") for what in (SESSION, OTHERS, APP)),
        *(f"mandate.{status}" for status in ("offered", "live", "ended")),
        *(f"looked-at.{what}" for what in access.WHATS if what not in access.SIGN_INS),
        *(f"audit-kind.{what}" for what in access.WHATS),
        *(f"audit-method.{method}" for method in ("password", "upstream", "code", "device", "other")),
        *(f"audit-method.{factor}" for factor in ("passkey", "totp", "sms", "mail", "recovery")),
        *(f"erasure.reason-{reason}" for reason in erasures.REASONS),
        *(f"purpose.{purpose}" for purpose in access.PURPOSES),
        *(f"second.{what}.{kind}" for what in ("by", "code") for kind in ("totp", "sms", "mail", "recovery")),
        *(f"{family}.{channel}" for channel in CHANNELS for family in ("channel", "where", "way")),
        *(f"{family}.{value}" for family, values in item_words().items() for value in values),
        *(f"papers.{where}" for where in PAPERS),
        *(f"paper-form.{form}" for form in PAPER_FORMS),
        *(f"check.{check}" for check in CHECKS),
        *(f"part.{state}" for state in ("waiting", "not_begun")),
        *(f"scope.{scope}" for scope in ("openid", "profile", "email", "offline_access", *SCOPES)),
        *(f"{family}{status}" for family in ("result-status.", "verify.is-") for status in RESULT_STATUSES),
        *(f"revocation.{reason}" for reason in (results.REOPENED, results.RENEWED, *results.REVOCATION_REASONS)),
        *(f"result.opening-{kind}" for kind in (results.CERTIFICATE, "approved", "refused")),
        *(f"result.see-{form}" for form in (results.CERTIFICATE, results.DECISION)),
        *(f"case-notice.{family}.{state}" for family in ("seal", "copy") for state in ("none", "awaited", "sealed")),
        *(f"opening.office-lacks-{what}" for what in ("name", "reviewer", "both")),
        *(f"result.seal-{state}" for state in ("sealed", "awaited", "on-request", "refused")),
        *(f"{family}.{kind}" for family in ("waiting", "waiting-button") for kind in overview.KINDS),
        *(f"waiting-day.{kind}" for kind in overview.KINDS if kind not in ("evidence", "question", "step")),
        *(f"offers.why-{why}" for why in (overview.BY_AGE, overview.BY_RESULT)),
        *(f"done.{state}" for state in ("approved", "refused", *ENDED) if state != "closed"),
        *(f"done.see-{form}" for form in (results.CERTIFICATE, results.DECISION)),
        *(f"{page}.{section}{part}" for page, sections in ABOUT for section in sections for part in ("", "-text")),
        *(f"score.{score}" for score in range(1, 6)),
        *(f"bulletin-kind.{kind}" for kind in KINDS),
        *(f"bulletin-status.{status}" for status in ("draft", "submitted", "approved", "published", "withdrawn")),
        *(f"bulletins-staff.{do}" for do in ("submit", "approve", "return", "discard", "correct", "withdraw")),
        *(f"bulletin.links-{kind}" for kind in LINKS),
        *(f"{family}{site}" for family in ("bulletin-site.", "bulletin-posts.outdated-") for site in SITES),
        *(
            f"bulletin-posts.{status}"
            for status in ("posting", "posted", "failed", "removing", "removed", "not-removed")
        ),
        *(f"bulletin-posts.reason-{reason}" for reason in cross_posts.REASONS.values()),
        *(f"bulletin-posts.do-{action}" for action in (cross_posts.RETRY, cross_posts.REMOVE)),
        *(f"event.{event}" for event in (cross_posts.PUBLISHED, cross_posts.REMOVED)),
        *(f"problem.{problem.name}.{part}" for problem in errors for part in ("title", "detail")),
        *(f"problem.{problem.name}.title" for problem in PROBLEM_OF_STATUS.values()),
        *(f"{family}.{topic}" for family in ("topic", "topic-hint") for topic in topics.TOPICS),
        *(f"topic.{topic}" for topic in (topics.DIGEST,)),
        *(f"digest.{rhythm}" for rhythm in ("none", *FREQUENCIES)),
        *(f"by.{channel}" for channel in ("inbox", *FALLBACKS)),
        *(f"rectification-status.{status}" for status in rectifications.STATUSES),
        *(f"rectification.next-{status}" for status in rectifications.STATUSES[:-1] if status != rectifications.ASKED),
        *(f"rectification.own-{status}" for status in rectifications.STATUSES[1:-1] if status != rectifications.ASKED),
        *(f"{family}.{step}" for family in ("rectification-action", "rectification-entry") for step in STEPS),
        *(f"rectification-entry.{entry}" for entry in ("begin", "change", "raise", "lower", "limit", "silence")),
        *(f"rectification-outcome.{outcome}" for outcome in rectifications.ENDS),
        *(f"bursts.{kind}" for kind in burst_detection.KINDS),
        *(f"sheet-name.{name}" for name in xlsx_exports.COLUMNS),
        *(f"finding-outcome.{name}" for name in {"open", "approved", "refused", *ENDED} - {"closed"}),
        *(f"finding.{kind}{part}" for kind in FINDINGS for part in ("", "-why")),
        *(f"finding.{part}-{unit}" for part in ("unit", "see") for unit in ("cases", "people", "searches")),
        *(f"rating.held-{state}" for state in (burst_detection.WAITING, burst_detection.REFUSED)),
        *(f"granted-column.{column}" for column in granted_xlsx.COLUMNS),
        *(f"granted-entered-by.{route}" for route in (*get_args(Route), "unknown")),
        *(f"granted-kind.{kind}" for kind in get_args(RowKind) if kind != "new"),
        *(f"granted-period.{period}" for period in get_args(Period)),
        *(f"job-kind.{kind}" for kind in get_args(job_description.Kind)),
        *(f"job-stage.{stage}" for stage in get_args(page_jobs.Stage)),
        *(f"job-status.{status}" for status in get_args(job_description.State)),
        *(f"case-column.{column}" for column in cases_xlsx.COLUMNS),
        *(f"opinion-column.{column}" for columns in xlsx_exports.COLUMNS.values() for column in columns),
    }
    assert expected - CATALOGUES[DEFAULT].keys == set()


@pytest.mark.parametrize(
    ("header", "language"),
    [
        ("", "zh-Hans"),
        ("en-GB", "en"),
        ("zh", "zh-Hans"),
        ("zh-SG", "zh-Hans"),
        ("zh-HK", "zh-Hant"),
        ("zh-Hant-MO;q=0.3, en;q=0.2", "zh-Hant"),
        ("de, fr;q=0.9, en;q=0.1", "en"),
        ("en;q=0", "zh-Hans"),
        ("en;q=high, zh-TW;q=0.1", "zh-Hant"),
        ("*", "zh-Hans"),
    ],
)
def test_language_is_negotiated_from_accept_language(header: str, language: str) -> None:
    assert preferred(header) == language


def test_only_the_beginning_of_a_long_accept_language_is_parsed() -> None:
    assert preferred("en" + ", x0" * 1_000_000) == "en"
    assert preferred("fr," * 100 + "en") == DEFAULT


def test_a_code_newer_than_the_catalogue_is_shown_as_it_is() -> None:
    assert CATALOGUES["en"].word("event", "case.unheard-of") == "case.unheard-of"


def test_staff_have_the_words_of_their_office() -> None:
    catalogue = CATALOGUES["zh-Hans"]
    assert (catalogue.word("status", "accepted"), catalogue.office_word("status", "accepted")) == ("正在办理", "已受理")
    assert catalogue.office_word("status", "withdrawn") == catalogue.word("status", "withdrawn")


@pytest.mark.parametrize("zone", [*ZONES, "Asia/Kolkata"])
def test_the_city_of_a_time_zone_is_named_in_chinese(zone: str) -> None:
    assert not CATALOGUES["zh-Hans"].city_name(zone).isascii()
    assert not CATALOGUES["zh-Hant"].city_name(zone).isascii()


def test_a_counter_has_one_name_in_traditional_characters() -> None:
    catalogue = CATALOGUES["zh-Hant"]
    texts = [catalogue(key) for key in catalogue.keys]
    texts += (ROOT / "services/notify/templates/zh-Hant.yaml").read_text(encoding="utf-8").splitlines()
    assert [text for text in texts if re.search("櫃[檯台位]", text)] == []


def test_the_editor_of_notifications_can_explain_every_field():
    fields = {field for event in offered() for field in kind_of(event).fields}
    assert {field for field in fields if f"texts.field-{field}" not in CATALOGUES[DEFAULT]} == set()
