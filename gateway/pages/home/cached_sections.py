"""A fragment cache for the part of the home page that is the same for everybody, such as the tiles for life events. It
is rendered once for each language and channel."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any, Final

from markupsafe import Markup

from gateway.i18n import Catalogue
from gateway.web.templates import TEMPLATES

FEW: Final = 20
"""Up to this number of services, the home page shows no themes. The services fit on one page of the list, so nobody
needs themes to find one."""
MOST_POPULAR: Final = 3


@dataclass(frozen=True, slots=True)
class Guide:
    """The HTML of the part of the home page that is the same for everybody. `said` is the response of `cases.get_guide`
    from which it was made."""

    said: dict[str, Any]
    popular: Markup
    tiles: Markup
    subjects: Markup


_WRITTEN: Final[dict[tuple[str, str, bool], Guide]] = {}


def written(said: dict[str, Any], say: Catalogue, base: str, *, is_signed_in: bool) -> Guide:
    """Return the part of the home page that is the same for everybody. Its links lead to pages below `base`. The
    function gets no data of the visitor, so the result cannot contain any."""
    known = _WRITTEN.get((say.language, base, is_signed_in))
    if known is None or known.said != said:
        template = TEMPLATES[say.language].get_template("home/guide.html")
        parts: Any = template.make_module({"base": base, "word": say.word})
        turns = [_tile(turn, is_signed_in=is_signed_in) for turn in said["life_events"]]
        on_tiles = {tile["item"]["code"] for tile in turns if tile["item"]}
        popular = [item for item in said["popular"] if item["code"] not in on_tiles][:MOST_POPULAR]
        subjects = said["themes"] if said["total"] > FEW else []
        known = Guide(said, parts.popular(popular), parts.tiles(turns), parts.subjects(subjects))
        _WRITTEN[say.language, base, is_signed_in] = known
    return known


def _tile(turn: dict[str, Any], *, is_signed_in: bool) -> dict[str, Any]:
    """Return the data for the tile of a life event, with the URL to which it leads: its only service, the joint item
    that includes all others, or the list of its services."""
    first, total = turn["items"][0], turn["total"]
    # during an upgrade, an older `cases` may respond
    is_joint = first.get("joint", False)
    if total > 1 and not is_joint:
        return {
            "code": turn["code"],
            "total": total,
            "item": None,
            "others": False,
            "address": f"/?theme={turn['code']}",
        }
    # people who are signed in go straight to the form: its first page explains what the joint item includes
    begins = "/apply" if is_joint and is_signed_in else ""
    address = f"/items/{first['code']}{begins}"
    return {"code": turn["code"], "total": total, "item": first, "others": total > 1, "address": address}
