"""The limits of a silent sign-in, in which the person has typed nothing, as inside WeChat. Anybody may hold the
unlocked phone.

Its tokens have the level of assurance 2 at most, and no roles. Whatever lets somebody else act for the person, or
shows or redirects their money or letters, needs the usual sign-in. The code that loads such data asks, and no route.
"""

from __future__ import annotations

from onehall.contracts.actors import Actor
from onehall.contracts.errors import SignInTooOld


def require_usual_sign_in(actor: Actor) -> None:
    """Raise `SignInTooOld` after a silent sign-in. A new sign-in with `prompt=login` is never silent."""
    if actor.is_silent:
        raise SignInTooOld
