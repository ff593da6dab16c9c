"""A fragment cache for the part of the home page that is the same for everybody, such as the tiles for life events. It
is rendered once for each language, channel and district."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any, Final

from markupsafe import Markup

from gateway.i18n import Catalogue
from gateway.web.lang_attributes import with_lang
from gateway.web.templates import TEMPLATES

FEW: Final = 20
"""Up to this number of services, the home page shows no themes. The services fit on one page of the list, so nobody
needs themes to find one."""
MAX_POPULAR: Final = 3
_BUSINESS: Final = ("business", "companies")


@dataclass(frozen=True, slots=True)
class CachedSections:
    """The HTML of the part of the home page that is the same for everybody. `data` is the response of `cases.get_guide`
    from which it was made."""

    data: dict[str, Any]
    popular: Markup
    tiles: Markup
    subjects: Markup

    @property
    def has_business(self) -> bool:
        """Whether the links for businesses can find a service."""
        return any(group["code"] in _BUSINESS for group in (*self.data["life_events"], *self.data["themes"]))


_MAX_CACHED: Final = 256
_CACHE: Final[dict[tuple[str, str, str, bool], CachedSections]] = {}


def render_sections(
    data: dict[str, Any], translate: Catalogue, base: str, district: str, *, is_signed_in: bool
) -> CachedSections:
    """Return the part of the home page that is the same for everybody. Its links lead to pages below `base`. The
    function gets no personal data, so the result cannot contain any."""
    key = (translate.language, base, district, is_signed_in)
    cached = _CACHE.get(key)
    if cached is None or cached.data != data:
        template = TEMPLATES[translate.language].get_template("home/guide.html")
        parts: Any = template.make_module({"base": base, "word": translate.word})
        tiles = [_tile(life_event, is_signed_in=is_signed_in) for life_event in data["life_events"]]
        on_tiles = {tile["item"]["code"] for tile in tiles if tile["item"]}
        popular = [item for item in data["popular"] if item["code"] not in on_tiles][:MAX_POPULAR]
        subjects = data["themes"] if data["total"] > FEW else []
        rendered = parts.popular(popular), parts.tiles(tiles), parts.subjects(subjects)
        cached = CachedSections(data, *(Markup(with_lang(str(each))) for each in rendered))  # noqa: S704 - escaped by Jinja
        _CACHE[key] = cached
        if len(_CACHE) > _MAX_CACHED:
            # a browser may send any district
            del _CACHE[next(iter(_CACHE))]
    return cached


def _tile(life_event: dict[str, Any], *, is_signed_in: bool) -> dict[str, Any]:
    """Return the data for the tile of a life event, with the URL to which it leads: its only service, the joint item
    that includes all others, or the list of its services."""
    first, total = life_event["items"][0], life_event["total"]
    is_joint = first["joint"]
    if total > 1 and not is_joint:
        return {
            "code": life_event["code"],
            "total": total,
            "item": None,
            "others": False,
            "address": f"/?theme={life_event['code']}",
        }
    # people who are signed in go straight to the form: its first page explains what the joint item includes
    begins = "/apply" if is_joint and is_signed_in else ""
    url = f"/items/{first['code']}{begins}"
    return {"code": life_event["code"], "total": total, "item": first, "others": total > 1, "address": url}
