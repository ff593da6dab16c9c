"""One officer asks for an erasure, and another one confirms it. Not even a supervisor acts alone."""

from __future__ import annotations

import uuid
from dataclasses import replace

from chassis.domain import staff_posts
from chassis.domain.responses.erasures import REASONS
from onehall.contracts.actors import Actor
from onehall.contracts.errors import SECOND_OFFICER, ActionNotAllowed, Fault, InvalidInput, NotPermitted
from onehall.contracts.events import ContentErased
from services.cases.casework.erasure import own_systems, store
from services.cases.casework.erasure.access import require_eraser
from services.cases.casework.erasure.files import FileTarget, list_files
from services.cases.casework.erasure.store import Erasure
from services.cases.casework.erasure.texts import TextTarget, erase_text, list_texts
from services.cases.core import access_log, locking_and_history
from services.cases.core.handling import assignable_officers
from services.cases.core.signing import voiding
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import store as attachments
from services.cases.documents.results import erasure as result_erasure
from services.cases.rules.workflow import roles, states
from services.cases.rules.workflow.case import Case


def has_lapsed(tx: Transaction, case: Case, request: Erasure) -> bool:
    """A request counts only while its officer holds the post. An account may have been disabled for its misuse."""
    if request.status != "asked" or request.asked_by is None:
        return False
    post = staff_posts.load(tx.session, request.asked_by)
    return post is not None and not roles.is_competent(post.actor(tx.places), case)


def request_erasure(tx: Transaction, number: str, key: str, reason: str, name: str | None = None) -> str:
    """Return the id of the request. `name` is the officer's, because the colleague reads who asks."""
    case = _lock(tx, number, name)
    if reason not in REASONS:
        raise InvalidInput([Fault(pointer="/reason", rule="enum", value=list(REASONS))])
    target = _require_target(tx, case, key)
    if earlier := _load_requests(tx, [case.number], key).get(case.number):
        is_repeated = earlier.status == "asked" and earlier.asked_by == tx.actor.hand and earlier.reason == reason
        if is_repeated:
            return earlier.id
        if earlier.status != "proposed" and not has_lapsed(tx, case, earlier):
            raise ActionNotAllowed("erase", earlier.status)
        _drop(tx, earlier)
    request = Erasure(str(uuid.uuid4()), case.number, key, target.place, reason, "asked", tx.now, tx.actor.hand)
    store.save(tx.session, request)
    return request.id


def confirm_erasure(tx: Transaction, number: str, request_id: str, name: str | None = None) -> None:
    case = _lock(tx, number, name)
    request = _require_request(tx, case, request_id)
    if request.decided_by == tx.actor.hand:
        return
    if request.status != "asked":
        raise ActionNotAllowed("erase", request.status)
    if request.asked_by == tx.actor.hand:
        raise NotPermitted("erase", SECOND_OFFICER)
    if has_lapsed(tx, case, request):
        raise ActionNotAllowed("erase", "lapsed")
    target = _require_target(tx, case, request.target)
    agreed = replace(request, place=target.place, status="agreed", decided_at=tx.now, decided_by=tx.actor.hand)
    store.save(tx.session, agreed)
    for officer in agreed.officers:
        access_log.log_erasure(tx, case, officer)
    if isinstance(target, FileTarget):
        _erase_file(tx, case, agreed, target)
    else:
        erase_text(tx, case, target)
        _record_gap(tx, case, agreed, tx.actor.as_staff(states.OFFICER))


def drop_erasure(tx: Transaction, number: str, request_id: str) -> None:
    """Withdraw or decline a request. One officer is enough to keep something."""
    case = _lock(tx, number)
    request = _require_request(tx, case, request_id)
    if request.status == "erased":
        raise ActionNotAllowed("keep", request.status)
    _drop(tx, request)
    if request.status == "agreed":
        _withdraw_proposals(tx, case, request.target)


def _erase_file(tx: Transaction, case: Case, agreed: Erasure, target: FileTarget) -> None:
    requests = _propose_to_other_parts(tx, target, agreed.reason)
    if any(request.status != "agreed" for request in requests.values()):
        return
    store.keep_upload_key(tx.session, agreed, target.file.id)
    # Nobody can read an abandoned file. Its row stays until a gateway reports that the bytes have left the store.
    attachments.abandon(tx.session, target.file.id)
    for result in target.results:
        if target.file.is_result:
            result_erasure.forget_file(tx.session, result.id)
        else:
            result_erasure.discard_sealed_files(tx, result.id)
    _record_gap(tx, case, agreed, tx.actor.as_staff(states.OFFICER))
    for number, request in sorted(requests.items()):
        part = locking_and_history.require_case(locking_and_history.lock(tx.session, number), number)
        _record_gap(tx, part, request, locking_and_history.as_platform(tx.actor))


def _propose_to_other_parts(tx: Transaction, target: FileTarget, reason: str) -> dict[str, Erasure]:
    """Ask each part that has no request for the file yet. Return the requests of all other parts."""
    requests = _load_requests(tx, target.other_numbers, target.key)
    for use in target.others:
        number = use.case.number
        if number not in requests:
            requests[number] = Erasure(str(uuid.uuid4()), number, target.key, use.place, reason, "proposed", tx.now)
            store.save(tx.session, requests[number])
    return requests


def _load_requests(tx: Transaction, numbers: list[str], key: str) -> dict[str, Erasure]:
    """Return the requests for one file or text, by case number."""
    return {request.number: request for request in store.list_of_cases(tx.session, numbers) if request.target == key}


def _withdraw_proposals(tx: Transaction, case: Case, key: str) -> None:
    """Other parts are asked only as long as one part wants the file erased."""
    target = _find_target(tx, case, key)
    if not isinstance(target, FileTarget):
        return
    requests = _load_requests(tx, target.other_numbers, key).values()
    if any(request.status == "agreed" for request in requests):
        return
    for request in requests:
        if request.status == "proposed":
            _drop(tx, request)


def _record_gap(tx: Transaction, case: Case, agreed: Erasure, actor: Actor) -> None:
    store.save(tx.session, replace(agreed, status="erased", erased_at=tx.now))
    voiding.follow_erasure(tx, case)
    if not agreed.place["is_internal"]:
        kind, _, file_id = agreed.target.partition(".")
        facts = {"file": file_id} if kind == "file" else {}
        locking_and_history.add_history_entry(
            tx, case, ContentErased, actor, None, reason=agreed.reason, erased=agreed.place, **facts
        )
    own_systems.notify_supervisors(tx, case, has_event=not agreed.place["is_internal"])


def _drop(tx: Transaction, request: Erasure) -> None:
    store.save(tx.session, replace(request, status="dropped", decided_at=tx.now, decided_by=tx.actor.hand))


def _lock(tx: Transaction, number: str, name: str | None = None) -> Case:
    case = locking_and_history.require_case(locking_and_history.lock(tx.session, number), number[:64])
    require_eraser(tx.actor, case)
    assignable_officers.remember(tx)
    assignable_officers.save_name(tx, name)
    return case


def _require_request(tx: Transaction, case: Case, request_id: str) -> Erasure:
    for request in store.list_of_cases(tx.session, [case.number]):
        if request.id == request_id:
            return request
    raise ActionNotAllowed("erase", "dropped")


def _find_target(tx: Transaction, case: Case, key: str) -> FileTarget | TextTarget | None:
    targets: list[FileTarget | TextTarget] = [*list_files(tx, case), *list_texts(tx, case)]
    return next((target for target in targets if target.key == key), None)


def _require_target(tx: Transaction, case: Case, key: str) -> FileTarget | TextTarget:
    target = _find_target(tx, case, key)
    if target is None:
        raise ActionNotAllowed("erase", "gone")
    if isinstance(target, FileTarget) and target.is_printed:
        raise ActionNotAllowed("erase", "printed")
    return target
