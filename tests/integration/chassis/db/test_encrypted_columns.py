"""Key rotation: all encrypted values are re-encrypted. No column of any database is forgotten."""

from __future__ import annotations

import base64
import os
import uuid
from datetime import UTC, datetime
from unittest.mock import Mock

import pytest
from sqlalchemy import select, sql, text, update

from chassis.crypto.encryption import DataCipher, DecryptionError
from chassis.db.key_rotation import BATCH_SIZE, EncryptedColumn, reencrypt
from chassis.webhooks.signing_secrets import PURPOSE
from services.cases import encrypted_columns as cases_columns
from services.cases.casework.result_entries import store as result_entries
from services.cases.casework.step_records import store as step_records
from services.cases.core import encryption
from services.cases.core import proposal as proposals
from services.cases.core.for_whom import store as for_whom
from services.cases.core.for_whom.domain import ForWhom, Relation
from services.cases.core.form_versions import store as form_versions
from services.cases.core.forms import store as form_store
from services.cases.core.grounds import store as grounds
from services.cases.core.grounds.domain import Grounds
from services.cases.core.offers import list_store
from services.cases.core.offers.domain import OfferList
from services.cases.core.signing import proposal_store
from services.cases.core.texts import store as text_store
from services.cases.documents.attachments import store as attachments
from services.cases.documents.evidence import form_comparison
from services.cases.documents.evidence import store as evidence
from services.cases.documents.evidence.domain import Content, Evidence, Objection
from services.cases.documents.evidence_sources import store as registries
from services.cases.documents.evidence_sources.domain import ClaimedQuestion, Registry
from services.cases.documents.notices import store as notices
from services.cases.documents.results import store as results
from services.cases.filing.drafts import store as drafts
from services.cases.filing.drafts.domain import Draft
from services.cases.hall_queue import store as tickets
from services.cases.rules.evidence_comparison import FieldComparison, Outcome
from services.identity.authentication.auth_factors import store as factors
from services.identity.authentication.auth_factors.domain import KEY_PURPOSE
from services.identity.authentication.sessions.push_subscriptions import add_endpoint
from services.identity.authentication.upstreams import commands as upstreams
from services.identity.authentication.upstreams.base import Person
from services.identity.authentication.upstreams.domain import Why
from services.identity.authentication.upstreams.encrypted_response import UpstreamResponse
from services.identity.authentication.upstreams.providers.registry import KINDS
from services.identity.core.audit_log import hash_chain as access_log
from services.identity.core.audit_log import retention
from services.identity.core.audit_log import store as access_log_store
from services.identity.core.audit_log.domain import DataAccess, Entry
from services.identity.core.clients.domain import Client
from services.identity.core.encryption import Cipher as IdentityCipher
from services.identity.delegation.postal_addresses.commands import set_address
from services.identity.encrypted_columns import ENCRYPTED_COLUMNS
from services.identity.login import pending_upstream_logins
from services.identity.login.form_recovery.commands import keep_form
from services.identity.login.pending_upstream_logins import Arrival
from services.identity.oauth.web_sessions.commands import save_web_session
from services.identity.people.access_disputes import domain as access_disputes
from services.identity.people.access_disputes import store as reports
from services.identity.people.persons import personal_data_export, registration
from services.identity.people.staff import role_sync
from services.identity.people.staff.role_mapping_rules import Rules
from services.identity.people.staff.tables import office_posts
from services.rating.encrypted_columns import OF_RATING_KEY
from tests.support.cases.external_cases import SiteDriver
from tests.support.cases.records import SOCIAL, RecordDriver
from tests.support.fakes.push_service import new_browser
from tests.support.fakes.record_register import SampleRegister
from tests.support.identity.external_login import LABEL, SETTINGS
from tests.support.identity.oauth_driver import COOKIE_KEY

NOW = datetime(2026, 3, 2, tzinfo=UTC)
NEW_KEY = base64.urlsafe_b64encode(os.urandom(32)).decode()

EXEMPT = {
    "identity": {
        "office_revocations.person_hash": "a hash without a key",
        "identifiers.sealed": "has an index to be made anew with it: test_identifiers.py",
        "identifiers.blind_index": "the index",
        "company_members.named_index": "replaced with the index in `invited_identifiers`",
        "mandates.named_index": "the same, of an offer to somebody without an account",
        "mandate_requests.phone_index": "replaced with it: test_mandate_requests.py",
        "security_notice_addresses.sealed": "the same, of copies",
        "security_notice_addresses.blind_index": "the same, of copies",
        "invited_identifiers.sealed": "the same, of invited people: test_invitations_and_keys.py",
        "invited_identifiers.blind_index": "the same, of invited people",
        "security_notices.sealed_code": "replaced together with its hash: test_invitations_and_keys.py",
        "refresh_tokens.successor": "sealed with the token itself, for some minutes",
        "pushed_requests.answer": "sealed with the request's own reference, for a minute",
        "access_log.hash": "SHA-256 of the chain",
        "access_log_cuts.hash": "the same, of where it was cut",
        "access_log_cuts.digest": "the same, of the cuts",
        "passkeys.public_key": "public",
        "ceremonies.challenge": "random, sent to the browser in the clear",
        "recently.key": "SHA-256",
    },
    "cases": {
        "cases.request_digest": "empty: an upgrade moves it into `case_forms.request`",
        "item_versions.digest": "SHA-256",
        "city_pictures.content": "the logo and the home page's picture, which are public",
        "guide_imports.content": "a list of service guides, which are public",
        "draft_handovers.token_hash": "SHA-256",
        "attachments.sha256": "SHA-256",
        "case_notices.code_hash": "SHA-256",
        "record_proofs.code_hash": "SHA-256",
        "external_cases.key": "SHA-256",
        "external_cases.sub_hash": "SHA-256",
        "removed_external_cases.key": "SHA-256",
        "results.code_hash": "SHA-256",
        "result_documents.sha256": "SHA-256",
        "result_seals.sha256": "SHA-256",
        "withdrawn_seals.sha256": "SHA-256",
        "recently.key": "SHA-256",
    },
    "notify": {},
    "rating": {
        "recently.key": "SHA-256",
        "held_back_ratings.content": "sealed with ONEHALL_RPC_SECRET, and lost with it",
    },
}
"""Columns with binary data that `onehall key reseal` does not encrypt again in the usual way. Each has the reason."""

COVERED = {
    "identity": ENCRYPTED_COLUMNS,
    "cases": (*cases_columns.OF_WEBHOOK_KEY, *cases_columns.OF_CASES_KEY),
    "rating": OF_RATING_KEY,
}

_BYTES = text(
    "SELECT c.table_name || '.' || c.column_name FROM information_schema.columns c"
    " JOIN information_schema.tables t USING (table_schema, table_name)"
    " WHERE table_schema = 'public' AND table_type = 'BASE TABLE' AND data_type = 'bytea'"
)


@pytest.mark.parametrize("service", EXEMPT)
def test_every_binary_column_is_reencrypted_or_exempt_for_a_reason(service, request):
    with request.getfixturevalue(f"{service}_database").transaction() as session:
        found = set(session.execute(_BYTES).scalars())
    covered = {column.name for column in COVERED.get(service, ())}
    assert covered.isdisjoint(EXEMPT[service])
    assert found - covered - set(EXEMPT[service]) == set(), (
        "if the column is encrypted, follow docs/develop/recipes/services.md#an-encrypted-column"
    )
    assert covered | set(EXEMPT[service]) <= found, "there is no such column"


def values_of(database, column: EncryptedColumn):
    held = select(column.table.c[column.key], column.table.c[column.column])
    with database.transaction() as session:
        return session.execute(held.where(column.table.c[column.column].is_not(None))).all()


def count_decryptable(database, column: EncryptedColumn, cipher: DataCipher) -> int:
    count = 0
    for key, value in values_of(database, column):
        try:
            cipher.decrypt(bytes(value), column.associated_data(key))
        except DecryptionError:
            continue
        count += 1
    return count


def cipher_for(purpose: str, key: str, other: str | None = None) -> DataCipher:
    return DataCipher(key, purpose, other)


def assert_key_rotation(database, columns, cipher_for):
    """Check that a new key can replace the old one in these columns, and that this can be undone. `cipher_for` is a
    function that returns the cipher for a purpose and two keys."""
    for column in columns:
        encrypted = count_decryptable(database, column, cipher_for(column.purpose, COOKIE_KEY, None))
        assert encrypted, f"no row with {column.name} was made here: make one"
        both = cipher_for(column.purpose, NEW_KEY, COOKIE_KEY)
        assert reencrypt(database, column, both)[0] == encrypted, column.name
        assert count_decryptable(database, column, cipher_for(column.purpose, NEW_KEY, None)) == encrypted, column.name
        assert reencrypt(database, column, both)[0] == 0, "a second run changes nothing"
        assert reencrypt(database, column, cipher_for(column.purpose, COOKIE_KEY, NEW_KEY))[0] == encrypted, (
            "the change of the key can be undone"
        )


def test_a_batch_is_saved_by_one_statement_and_each_row_keeps_its_value(cases_database):
    """Rows of two partitions have the same `ctid`."""
    column = EncryptedColumn(sql.table("parted", sql.column("id"), sql.column("value")), "value", "id", "test")
    create = """
        CREATE TABLE parted (id integer PRIMARY KEY, value bytea) PARTITION BY RANGE (id);
        CREATE TABLE parted_low PARTITION OF parted FOR VALUES FROM (0) TO (3);
        CREATE TABLE parted_high PARTITION OF parted DEFAULT
    """
    plain = [f"value {number}".encode() for number in range(6)]
    with cases_database.transaction() as session:
        session.execute(text(create))
        for number, value in enumerate(plain):
            row = {"id": number, "value": cipher_for("test", COOKIE_KEY).encrypt(value)}
            session.execute(sql.insert(column.table).values(row))
    try:
        read = []
        assert reencrypt(cases_database, column, cipher_for("test", NEW_KEY, COOKIE_KEY), read.append) == (6, 0)
        assert read == [6]
        with cases_database.transaction() as session:
            rows = session.execute(text("SELECT value, CAST(cmin AS text) AS command FROM parted ORDER BY id")).all()
        assert [cipher_for("test", NEW_KEY).decrypt(bytes(row.value)) for row in rows] == plain
        assert len({row.command for row in rows}) == 1
    finally:
        with cases_database.transaction() as session:
            session.execute(text("DROP TABLE parted"))


def test_a_mostly_empty_column_is_read_in_batches(cases_database):
    """A statement that searched millions of rows for the next value would time out."""
    sparse = EncryptedColumn(sql.table("sparse", sql.column("id"), sql.column("value")), "value", "id", "test")
    create = """
        CREATE TABLE sparse AS SELECT id, CASE WHEN id IN (1, :size, :size + 1, 5 * :size) THEN :value END AS value
        FROM generate_series(1, 5 * :size) AS id
    """
    with cases_database.transaction() as session:
        session.execute(text(create), {"size": BATCH_SIZE, "value": cipher_for("test", COOKIE_KEY).encrypt(b"a")})
    try:
        counted = Mock(wraps=cases_database)
        assert reencrypt(counted, sparse, cipher_for("test", NEW_KEY, COOKIE_KEY)) == (4, 0)
        assert counted.transaction.call_count >= 5
    finally:
        with cases_database.transaction() as session:
            session.execute(text("DROP TABLE sparse"))


def test_after_key_rotation_all_of_identity_decrypts_with_the_new_key_alone(driver):
    driver.account = driver.register()
    driver.sign_in(driver.account)
    tokens = driver.tokens("web")
    with driver.database.transaction() as session:
        save_web_session(driver.provider(session), "web", tokens)
        subject = driver.account.subject
        driver.issuer(session).subjects.seen_by(Client("p", "P", subject_type="pairwise", sector="p.example"), subject)
        upstreams.add_upstream(driver.tx(session), KINDS["openid"], "sealed", LABEL, SETTINGS)
        arrived = Arrival(UpstreamResponse("sealed", Person("p-1"), driver.now), Why.NEW, "web", "/", None)
        pending_upstream_logins.save_arrival(driver.tx(session), arrived)
        role_sync.save_rules(driver.tx(session), "sealed", Rules(()), has_list=False)
        role_sync.sync_roles_at_sign_in(
            driver.tx(session), "sealed", Person("p-1", groups=("1",), renewal="token"), subject
        )
        session.execute(
            update(office_posts).where(office_posts.c.subject == subject).values(sign_out_hint=office_posts.c.renewal)
        )
        factors.save_totp(
            session, subject, driver.keys.cipher(KEY_PURPOSE).encrypt(b"secret", subject.encode()), 1, driver.now
        )
        email, phone = f"{uuid.uuid4().hex}@example.org", f"137{uuid.uuid4().int % 10**8:08}"
        registration.begin_registration(driver.tx(session), email, phone, "en")
        personal_data_export.get_personal_data(driver.tx(session))
    log_cipher = IdentityCipher(COOKIE_KEY, access_log.PURPOSE)
    access_log.chain_new_entries(driver.database, log_cipher)
    retention.prune(driver.database, log_cipher, 3, driver.now.replace(year=driver.now.year + 20, day=1))
    entry, report, report_cipher = (
        str(uuid.uuid4()),
        str(uuid.uuid4()),
        IdentityCipher(COOKIE_KEY, access_disputes.PURPOSE),
    )
    access = DataAccess(subject, "o", "web", "officer", None, "web", "case", None, "handling")
    with driver.database.transaction() as session:
        access_log_store.append(session, [Entry(entry, driver.now, access)])
        row = {"id": report, "entry": entry, "account": subject, "reported_at": driver.now, "due_at": driver.now}
        reports.add(session, row | {"reason": report_cipher.encrypt(b"why", report.encode())})
        reports.save_answer(
            session, report, report_cipher.encrypt(b"because", report.encode()), "an-auditor", driver.now
        )
        keep_form(driver.tx(session), subject, None, {"fields": []})
        letters_to = {"addressee": "A", "street": "B 1", "region": "C", "postal_code": "", "country": "HK"}
        set_address(driver.tx(session), letters_to)
        add_endpoint(
            driver.tx(session), driver.session, "push", new_browser("https://push.example/x").subscription, None
        )
    assert_key_rotation(
        driver.database, ENCRYPTED_COLUMNS, lambda purpose, key, other: IdentityCipher(key, purpose, other)
    )
    with driver.database.transaction() as session:
        upstreams.remove_upstream(driver.tx(session), "sealed")


def test_after_key_rotation_all_of_cases_decrypts_with_the_new_key_alone(request, cases_database):
    owner, old = f"d{uuid.uuid4().hex[:12]}", cipher_for(PURPOSE, COOKIE_KEY)
    draft = Draft(str(uuid.uuid4()), "a", "i", 1, 1, "web", NOW, NOW, NOW, {}, {})
    with cases_database.transaction() as session:
        subscription = session.execute(
            text(
                "INSERT INTO subscriptions (owner, name, filter, patterns, delivery, start, created_at, created_by,"
                " ended_at, end_reason) VALUES (:owner, 'cases', '{}', '{}', 'webhook', 'now', now(), 'test', now(),"
                " 'owner') RETURNING id"
            ),
            {"owner": owner},
        ).scalar_one()
        session.execute(
            text(
                "INSERT INTO webhooks (subscription, url, secret, former_secret, former_until)"
                " VALUES (:subscription, 'https://d.example/', :secret, :former, now())"
            ),
            {"subscription": subscription, "secret": old.encrypt(b"new"), "former": old.encrypt(b"old")},
        )
        drafts.insert(session, cipher_for(encryption.DRAFTS, COOKIE_KEY), draft)
        filer = cipher_for(encryption.FILERS, COOKIE_KEY).encrypt(b"{}", owner.encode())
        session.execute(text("INSERT INTO case_filers VALUES (:number, :content)"), {"number": owner, "content": filer})
        file = str(uuid.uuid4())
        name = cipher_for(encryption.FILES, COOKIE_KEY).encrypt(b"lease.pdf", file.encode())
        session.execute(
            text(
                "INSERT INTO attachments"
                " (id, applicant, document, name, metadata, length, channel, created_at, expires_at)"
                " VALUES (:id, 'a', 'd', :name, :name, 1, 'web', :now, :now)"
            ),
            {"id": file, "name": name, "now": NOW},
        )
        caller = cipher_for(encryption.CALLERS, COOKIE_KEY).encrypt(b"{}", file.encode())
        tickets.add(session, tickets.Ticket(id=file, hall="h", line="A", day=NOW.date(), state="lapsed", caller=caller))
        absent = {"id": file, "draft": draft.id, "reason": name}
        session.execute(text("INSERT INTO absent_documents VALUES (:id, :draft, NULL, 'd', :reason)"), absent)
        result = str(uuid.uuid4())
        content = cipher_for(encryption.RESULTS, COOKIE_KEY).encrypt(b"{}", result.encode())
        session.execute(
            text(
                "INSERT INTO cases (number, item, item_version, department, region, kind, applicant, channel,"
                " submitted_at, updated_at, status, sequence, form, request_digest)"
                " VALUES (:id, 'i', 1, 'd', 'r', 'k', 'a', 'web', :now, :now, 'withdrawn', 1, '{}', '')"
            ),
            {"id": result, "now": NOW},
        )
        session.execute(
            text(
                "INSERT INTO results (id, number, serial, paper, form, decision, holder, item, item_version,"
                " department, region, issued_at, issued_on, status, code_hash, content)"
                " VALUES (CAST(:id AS uuid), :id, 1, 'p', 'certificate', 'approved', 'a', 'i', 1, 'd', 'r',"
                " :now, :now, 'valid', CAST(:id AS bytea), :content)"
            ),
            {"id": result, "now": NOW, "content": content},
        )
        confirmation = cipher_for(encryption.FILERS, COOKIE_KEY).encrypt(b"{}", file.encode())
        session.execute(
            text("INSERT INTO form_confirmations VALUES (:id, :number, 'd', 1, now(), true, :content)"),
            {"id": file, "number": result, "content": confirmation},
        )
        form_store.save(session, cipher_for(encryption.FORMS, COOKIE_KEY), {result: form_store.Plain("{}", b"digest")})
        text_store.save(session, cipher_for(encryption.TEXTS, COOKIE_KEY), [text_store.Plain("note 0", result, "a")])
        for_whom.save(session, cipher_for(encryption.FOR_WHOM, COOKIE_KEY), result, ForWhom(Relation.SELF))
        grounds.save(session, cipher_for(encryption.RESULTS, COOKIE_KEY), result, Grounds())
        address = cipher_for(encryption.ADDRESSES, COOKIE_KEY).encrypt(b"{}", result.encode())
        session.execute(text("INSERT INTO case_addresses VALUES (:id, :content)"), {"id": result, "content": address})
        list_store.insert(session, OfferList(file, "i", 1, "t", NOW.date(), "approved", 1, {}, "a", NOW))
        offer = {"id": file, "content": cipher_for(encryption.OFFERS, COOKIE_KEY).encrypt(b"{}", file.encode())}
        session.execute(text("INSERT INTO offers VALUES (:id, :id, 2, 'h', 'k', :content)"), offer)
        session.execute(text("INSERT INTO offer_unread_cells VALUES (:id, :id, 1, :content)"), offer)
        record = step_records.Record(str(uuid.uuid4()), 1, "a", NOW, {})
        step_records.save(session, cipher_for(encryption.STEPS, COOKIE_KEY), result, (2, "inspect"), record)
        typed = result_entries.SavedEntries({"digest": "", "inputs": {}, "ticks": []}, "a", 1)
        result_entries.save(session, cipher_for(encryption.RESULT_ENTRIES, COOKIE_KEY), result, typed)
        decision = proposals.Decision({}, proposals.Term(), "", "", [], [], None, None)
        proposed = proposals.Content({}, proposals.Request(None, {}), decision)
        proposal = proposals.Proposal(result, result, "approve", False, "signer", [], 1, "a", NOW, content=proposed)
        proposal_store.save(session, cipher_for(encryption.PROPOSALS, COOKIE_KEY), proposal)
        notices.insert(session, cipher_for(encryption.NOTICES, COOKIE_KEY), result, 2, {})
        forms = form_versions.Forms({}, {})
        form_versions.add_for_case(session, cipher_for(encryption.FORM_VERSIONS, COOKIE_KEY), result, 2, forms)
        fetched = Evidence(str(uuid.uuid4()), result, "d", "p", "department", "d", "a", "i", answered_at=NOW)
        evidence.insert(session, fetched)
        evidence.save_content(session, cipher_for(encryption.EVIDENCE, COOKIE_KEY), fetched.id, Content())
        objection = Objection([], "so", NOW.isoformat())
        evidence.save_objection(session, cipher_for(encryption.EVIDENCE, COOKIE_KEY), fetched.id, objection)
        registry = Registry(owner, owner, False, "https://r.example", "us", ("household-register",))
        registries.save_registry(session, registry, NOW)
        question = ClaimedQuestion(
            str(uuid.uuid4()), fetched.id, result, 1, registry, "household-register", "i", 0, {"id_number": "1"}
        )
        registries.add_question(session, cipher_for(encryption.QUESTIONS, COOKIE_KEY), question, NOW, NOW)
        compared = (FieldComparison("a", "b", Outcome.DIFFERS, "1", "2"),)
        form_comparison.save_comparison(
            session, cipher_for(encryption.EVIDENCE, COOKIE_KEY), fetched.id, compared, "so", NOW
        )
    with SampleRegister() as register:
        holder = RecordDriver(cases_database).given(ciphers=encryption.ciphers_of(COOKIE_KEY))
        request.addfinalizer(holder.delete_registers)
        holder.connect("social", register.url, SOCIAL)
        holder.prove()
    SiteDriver(cases_database).given(ciphers=encryption.ciphers_of(COOKIE_KEY)).report()
    assert_key_rotation(cases_database, COVERED["cases"], cipher_for)

    # a page that shows one of these values still works without the key, and can say what is lost
    with cases_database.transaction() as session:
        assert drafts.load(session, cipher_for(encryption.DRAFTS, NEW_KEY), draft.id, "a").is_lost
        assert attachments.load(session, cipher_for(encryption.FILES, NEW_KEY), file).name == ""
        assert results.load_newest(session, cipher_for(encryption.RESULTS, NEW_KEY), result)[1].is_lost
        assert evidence.load(session, cipher_for(encryption.EVIDENCE, NEW_KEY), fetched.id)[1].is_lost
        assert form_comparison.reasons_of(session, cipher_for(encryption.EVIDENCE, NEW_KEY), [fetched]) == {
            fetched.id: ""
        }
