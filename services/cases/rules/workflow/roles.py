"""Access control: determines the roles of an actor in a case."""

from __future__ import annotations

import hashlib
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from onehall.contracts import regions
from onehall.contracts.actors import Actor
from onehall.contracts.authorization import Relation, may_file, relation
from onehall.contracts.errors import (
    ASSIGNMENT,
    DEREGISTERED,
    OTHER_HALL,
    OUTSIDE_MANDATE,
    OWN_CASE,
    PERSONS_ONLY,
    NotFound,
    NotPermitted,
    StepUpRequired,
)
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.states import (
    ADVISER,
    CITIZEN,
    CLERK,
    COUNTER,
    ENDED,
    OFFICER,
    PARTNER,
    PROGRAM,
    STAFF,
)


def is_api_client(actor: Actor) -> bool:
    """Return whether the actor is an API client that signs in as itself (client credentials, RFC 6749, section 4.4).

    Such a client is never an applicant.
    """
    return actor.subject == actor.client


def official_of(system: str, staff_number: str, name: str) -> str:
    """Return the subject of an official in whose name a department's own system acts. No account and no client has a
    slash in its subject.

    It depends on the name, too, because departments reuse staff numbers, and an action must keep the name of who did
    it.
    """
    return f"{system}/{staff_number}/{hashlib.sha256(name.encode()).hexdigest()[:12]}"


def as_official(system: Actor, subject: str) -> Actor:
    """Return a department's own system with the rights of an officer in the cases that it has."""
    return replace(system, subject=subject, program=system.client, roles=(OFFICER,))


def post_of(official: str) -> str:
    """Return `system/staff number` for the subject of an official. It is the same for all names of this number."""
    return "/".join(official.split("/")[:2])


def system_of(subject: str) -> str | None:
    """Return the system whose official this is, or None for everybody else."""
    system, slash, _ = subject.partition("/")
    return system if slash else None


def is_staff(actor: Actor) -> bool:
    """Return whether the actor is an officer or clerk who acts in their own name."""
    return not actor.is_for_another and any(actor.has_role(role) for role in STAFF)


def clerk_at(actor: Actor) -> Actor:
    """Return the clerk who acts for a person at a counter, as an actor in their own name.

    So a query can say what the clerk may do next. Only `identity` gives tokens for other people at a hall, and only to
    clerks. Raise `NotPermitted` for everybody else.
    """
    if actor.act is None or not is_clerk_at_counter(actor):
        raise NotPermitted("get_counter")
    return replace(actor, subject=actor.act, act=None, roles=(CLERK,), checks=())


def is_clerk_at_counter(actor: Actor) -> bool:
    """Return whether a clerk acts for a person at a counter."""
    return actor.act is not None and actor.mandate is None and actor.channel == COUNTER


def applicant_of(actor: Actor) -> Actor:
    """Return the actor as an applicant, without staff roles. Raise `NotPermitted` if the actor cannot be one."""
    if not actor.subject or is_api_client(actor):
        raise NotPermitted("submit_case")
    return replace(actor, roles=())


def require_partner(actor: Actor) -> None:
    """Raise `NotPermitted` unless the actor is the API client of a partner, which files for other people."""
    if not actor.is_partner:
        raise NotPermitted("submit_case")


def filer_of(actor: Actor) -> Actor:
    """Return the actor as the owner of drafts. A partner's API client gets an account in the name of the partner, so
    that it has drafts without being a person. Everybody else stays who they are.

    This is only for drafts and files. A partner is never an applicant.
    """
    if not actor.is_partner:
        return actor
    # at a counter nobody has to hand in files, but a partner is at none, whatever the channel of its client is
    return replace(actor, subject=f"{PARTNER}:{actor.organisation}", roles=(), scopes=(), channel="web", hall=None)


def is_filer(subject: str) -> bool:
    """Return whether this is the account of a partner, and not that of a person."""
    return subject.startswith(f"{PARTNER}:")


def is_partner(actor: Actor) -> bool:
    """Return whether the actor is a partner's API client, before or after `filer_of`."""
    return actor.is_partner or is_filer(actor.subject)


def has_filed(actor: Actor, case: Case) -> bool:
    """Return whether the actor is the partner that has filed the case."""
    return case.partner is not None and filer_of(actor).subject == f"{PARTNER}:{case.partner}"


def require_assurance(actor: Actor, level: int) -> None:
    """Raise `StepUpRequired` if the applicant's identity is not proved well enough."""
    # an actor may name no level, but everybody who is signed in has at least the first one
    if max(actor.acr, 1) < level:
        raise StepUpRequired(level)


def require_mandate_for(actor: Actor, item: str) -> None:
    """Check that the agent's mandate covers this item. A mandate for one case allows no new filing."""
    if not may_file(actor, item):
        raise NotPermitted("submit_case", OUTSIDE_MANDATE, item)


def require_audience(actor: Actor, audience: str) -> None:
    """Keep companies from items for persons. Persons may file any item, for example to found a company."""
    if actor.is_company and audience == "individual":
        raise NotPermitted("submit_case", PERSONS_ONLY)


def require_registered(account: Mapping[str, Any] | None) -> None:
    if account and (company := account.get("company")) and company["is_deregistered"]:
        raise NotPermitted("submit_case", DEREGISTERED)


def is_unrelated(actor: Actor, case: Case) -> bool:
    """Return whether the actor can have a role of staff in the case: it is not theirs, and they have no conflict."""
    return relation(actor, case.target) is Relation.NONE


def roles_of(actor: Actor, case: Case) -> tuple[str, ...]:
    """Return the actor's roles in this case. If there are none, the case does not exist for the actor.

    An applicant has no other role, because nobody decides on their own case. For the same reason, staff have no role
    in the case of somebody whom they represent. If a case was passed to another department, both departments see it. An
    officer of a region's hall sees the cases that are decided in that region, and a clerk those of `can_serve`.
    Whoever is asked for an opinion sees the case while the question is open.
    """
    if actor.program is not None and case.assignee != actor.program:
        # a department's own system works only on the cases that it has
        return ()
    related = relation(actor, case.target)
    if related is Relation.APPLICANT:
        return (CITIZEN,)
    if related is not Relation.NONE:
        return ()
    in_department = is_of_department(actor, case)
    if is_api_client(actor) and actor.program is None:
        return (PROGRAM,) if in_department and actor.has_scope("cases") else ()
    held = {CLERK: can_serve(actor, case), OFFICER: in_department}
    case_roles = tuple(filter(held.get, actor.roles_here))
    return case_roles or ((ADVISER,) if is_adviser(actor, case) else ())


def may_open(actor: Actor, case: Case) -> bool:
    """An official reads through their system, which may also read the department's cases that it does not have."""
    if actor.program is not None:
        actor = replace(actor, subject=actor.program, program=None, roles=())
    return bool(roles_of(actor, case))


def is_clerk_of_hall(actor: Actor) -> bool:
    """Return whether the actor is a clerk who browses only a hall's cases. One who lacks a hall browses none."""
    return actor.has_role(CLERK) and (actor.hall is not None or actor.lacks_hall)


def is_in_reach(clerk: Actor, case: Case) -> bool:
    """Return whether the clerk may browse the case: their hall serves its region, or has filed it for another one.
    `services.cases.core.clerk_reach` has the same rule in SQL."""
    return regions.is_served_at_hall(clerk, case.region) or is_filing_hall(clerk, case)


def can_serve(actor: Actor, case: Case) -> bool:
    """Return whether the actor is a clerk who may open the case: it is in their reach, or they have looked it up."""
    return actor.has_role(CLERK) and (is_in_reach(actor, case) or case.number in actor.looked_up)


def is_beyond_reach(actor: Actor, case: Case) -> bool:
    """Return whether the actor is a clerk who could open the case after looking it up."""
    return is_clerk_of_hall(actor) and is_staff(actor) and is_unrelated(actor, case) and not roles_of(actor, case)


def role_in(actor: Actor, case: Case) -> str:
    """Return the role under which the access log and the downloads name somebody who may see the case."""
    role = roles_of(actor, case)[0]
    return OFFICER if role == ADVISER else role


def party_of(department: str, account: str | None = None) -> str:
    """Return the entry in `Case.advisers` that stands for a department, or for one of its officers."""
    return f"{department}/{account}" if account else department


def is_adviser(actor: Actor, case: Case) -> bool:
    """Return whether this officer, or their department, is asked for an opinion on the case now. API clients are never
    asked, and neither is the applicant."""
    if case.advisers is None or case.status in ENDED or not is_unrelated(actor, case) or actor.program is not None:
        return False
    if not (is_staff(actor) and actor.has_role(OFFICER) and regions.is_competent(actor, actor.department, case.region)):
        return False
    if regions.is_of_other_township(actor, case.township):
        return False
    asked = (party.partition("/") for party in case.advisers.split())
    return any(
        actor.works_for(department, case.region) and account in ("", actor.subject) for department, _, account in asked
    )


def roles_for_actions(actor: Actor, case: Case) -> tuple[str, ...]:
    """Return the actor's roles in this case for an action. These are `roles_of`, and that of the partner that has filed
    the case. The partner can act on it, but not read it."""
    return roles_of(actor, case) or ((PARTNER,) if has_filed(actor, case) else ())


def is_of_department(actor: Actor, case: Case) -> bool:
    """Return whether the actor's department decides or handles the case.

    If the region where the actor works is known, it must fit, too.
    """
    return any(regions.is_competent(actor, code, region, case.item, case.township) for code, region in case.offices)


def is_competent(actor: Actor, case: Case) -> bool:
    """Return whether the actor is an officer of the department that decides the case, not only of one that handles
    it."""
    return OFFICER in roles_of(actor, case) and actor.works_for(case.department, case.region, case.item)


def is_local(actor: Actor, case: Case) -> bool:
    """Return whether the clerk's hall is in the region that decides the case. An unknown hall counts as being in this
    region."""
    return actor.region is None or regions.is_within(actor.region, case.region)


def is_officer(actor: Actor, case: Case) -> bool:
    """Return whether the actor is an officer in this case. Clerks may also be officers of another department."""
    return OFFICER in roles_of(actor, case)


def is_applicants(actor_roles: Sequence[str]) -> bool:
    """Return whether an actor with these roles is the applicant, or the partner that has filed the case."""
    return not {CITIZEN, PARTNER}.isdisjoint(actor_roles)


def is_filing_hall(actor: Actor, case: Case) -> bool:
    return actor.has_role(CLERK) and actor.hall is not None and actor.hall == case.filed_hall


def is_only_filed_here(actor: Actor, case: Case) -> bool:
    """Return whether the case was filed at this hall and another region decides it. A later transfer to the hall's
    region ends this."""
    is_filed_here = case.papers is not None and is_filing_hall(actor, case)
    return is_filed_here and not (actor.region and is_local(actor, case))


def may_work_on(actor: Actor, case: Case) -> bool:
    """Return whether an officer or clerk can do anything with the case besides reading it."""
    case_roles = roles_of(actor, case)
    return OFFICER in case_roles or (CLERK in case_roles and is_local(actor, case))


def require_visible(actor: Actor, case: Case) -> None:
    """Raise `NotFound` if the actor may not know of the case. A department's own system learns that it does not have
    the case, so that it stops working on it: raise `NotPermitted` for its officials."""
    if roles_of(actor, case):
        return
    if actor.program or is_beyond_reach(actor, case):
        raise error_for_stranger(actor, case, "see_case")
    raise NotFound("case", case.number)


def error_for_stranger(actor: Actor, case: Case, action: str) -> Exception:
    """Return the error for an actor without a role. Officers and clerks learn that the case exists. Others get the
    same error as for a case that does not exist."""
    if actor.program is not None:
        return NotPermitted(action, ASSIGNMENT)
    if is_beyond_reach(actor, case):
        return NotPermitted(action, OTHER_HALL)
    if not actor.has_role(OFFICER) or actor.mandate is not None:
        return NotFound("case", case.number)
    return NotPermitted(action) if is_unrelated(actor, case) else NotPermitted(action, OWN_CASE)
