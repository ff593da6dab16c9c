"""Recognises a service without a code that a list has moved to another department.

Its cases move with it. And departments that import their own lists share names, such as 政府信息公开. So an equal name
counts only if the list also speaks for the previous department.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Mapping, Sequence

from services.cases.catalogue.data_import.item_codes import Names, has_made_code, names_of
from services.cases.catalogue.data_import.report import Report
from services.cases.catalogue.data_import.sheet_reader import Row
from services.cases.catalogue.source.compiler import Description, Source


def recognise_moved(
    listed: Sequence[tuple[Row, Source]],
    published: Mapping[str, Description],
    former_departments: Mapping[str, str],
    foreign_codes: Collection[str],
    report: Report,
    *,
    is_doubtful: bool,
) -> None:
    """Give each moved service the code that it is published under. `former_departments` has, by item code, those
    that have handed an item over, and that lists may still name. `foreign_codes` belong to other lists. If the
    file may be one of those (`is_doubtful`), a move is an error: neither moving nor duplicating the service is safe."""
    codes = {source["code"] for _, source in listed}
    new: dict[Names, list[tuple[Row, Source]]] = defaultdict(list)
    for head, source in listed:
        if source["code"] not in published:
            new[_without_department(source)].append((head, source))
    unlisted = [item for code, item in published.items() if code not in codes and has_made_code(item)]
    namesakes: dict[Names, list[Description]] = defaultdict(list)
    for item in unlisted:
        if (names := _without_department(item)) in new:
            namesakes[names].append(item)
    own = (codes & published.keys()).difference(foreign_codes)
    covered = {_office(source) for _, source in listed}
    # one equal name shows little, unless this list has been imported before
    missing = [item for item in unlisted if item["code"] not in foreign_codes]
    min_count = 1 if len(own) > len(missing) else 2
    sizes = Counter(map(_office, missing))
    found = Counter(_office(item) for item in missing if _without_department(item) in new)
    covered |= {office for office, count in found.items() if count >= min_count and count > sizes[office] / 2}
    for names, items in namesakes.items():
        head, source = new[names][0]
        candidates = [
            item
            for item in items
            if _office(item) in covered or (former_departments.get(item["code"]), item["region"]) in covered
        ]
        candidates = [item for item in candidates if item["code"] not in foreign_codes]
        is_move = len(candidates) == len(new[names]) == 1
        if is_move and is_doubtful:
            report.error(
                head.line,
                "check the list's name; if it is right and {name} has moved, give the row the code {code}",
                name=head.name,
                code=candidates[0]["code"],
            )
        elif is_move:
            if head["item_code"] or head["variant_code"]:
                source["official_code"] = source["code"]
            source["code"] = candidates[0]["code"]
        else:
            report.warn(
                head.line,
                "{name} is new, but another department has it as {code}; if it has moved, give the row this code",
                name=head.name,
                code=items[0]["code"],
            )


def _without_department(item: Description) -> Names:
    return names_of(item)._replace(department="")


def _office(item: Description) -> tuple[str, str]:
    return item["department"], item["region"]
