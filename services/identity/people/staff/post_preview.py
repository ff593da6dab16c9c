"""Works out the post that a change would leave a member of staff with, so that `cases` can say what it strands."""

from __future__ import annotations

from chassis.domain.responses.staff_changes import PlannedPost, PostChange, PostPreview
from onehall.contracts.city import PostCount
from services.identity.core.accounts.roles import OFFICER, Post
from services.identity.core.transaction import Transaction
from services.identity.people.staff import commands, store


def preview(tx: Transaction, username: str, change: PostChange) -> PostPreview:
    """Change nothing, but raise the errors that the change itself would raise."""
    member = commands.require_member(tx, username)
    before, after = member.post, _plan(member.post, change)
    result = PostPreview(name=member.name, planned=None, last_officer_of=None)
    has_left = after.needs_reassignment(before)
    if member.disabled_at or OFFICER not in before.roles or not (has_left or after.hall != before.hall):
        return result
    posts = store.count_posts(tx.session)
    changes: list[PostCount] = []
    # a paused officer keeps their cases, but is not among the counted ones
    if OFFICER not in member.paused_roles:
        changes = [before.count(-1), after.count(1)]
        if not _count_officers(before.department, [*posts, *changes]):
            result["last_officer_of"] = before.department
    result["planned"] = PlannedPost(
        account=member.subject,
        roles=list(after.roles),
        department=after.department,
        hall=after.hall,
        has_left=has_left,
        posts=posts,
        post_changes=changes,
    )
    return result


def _plan(before: Post, change: PostChange) -> Post:
    if change["action"] == "grant":
        return commands.plan_grant(before, change["roles"], change["department"], change["hall"], change["region"])
    if change["action"] == "revoke":
        return commands.plan_revoke(before, change["roles"])
    return Post()


def _count_officers(department: str | None, posts: list[PostCount]) -> int:
    return sum(post["officers"] for post in posts if post["department"] == department)
