"""Types of a city's own data: its directory (regions, departments, offices, halls, referrals) and its site settings.

`cases` stores them, and the other processes follow it. A `Text` is stored as it was entered. In a `City`, which readers
get, every text has all three languages: the traditional one is converted and English is Chinese, unless somebody has
entered them. Days are ISO 8601 strings, and regions are codes of GB/T 2260.
"""

from typing import Final, Literal, NotRequired, TypedDict

Text = dict[str, str]
"""A text by its language. `zh-Hans` is required, `zh-Hant` and `en` are optional."""

Kind = Literal["regions", "departments", "offices", "halls", "referrals"]
KINDS: Final[tuple[Kind, ...]] = ("regions", "departments", "offices", "halls", "referrals")
MAX_ENTRIES: Final[dict[Kind, int]] = {
    "regions": 2_000,
    "departments": 1_000,
    "offices": 5_000,
    "halls": 2_000,
    "referrals": 500,
}
"""No change makes a directory larger than this. One that came from a places file may be."""


class OpeningPeriod(TypedDict):
    """The times at which a hall or an office is open on some days.

    `days` is `working` (the calendar's working days, with make-up days and without holidays), `holidays`, or ISO days
    of the week, which do not include holidays. `times` are pairs of `HH:MM`, with a lunch break between two of them.
    `season` is its first and last day in every year, as `MM-DD`.
    """

    days: Literal["working", "holidays"] | list[int]
    times: list[list[str]]
    season: NotRequired[list[str]]


class OpeningHours(TypedDict):
    """`closed` has the first and the last day of each time in which no period applies."""

    periods: list[OpeningPeriod]
    closed: NotRequired[list[list[str]]]


class Entry(TypedDict):
    """An entry of the directory. Its code never changes. A closed one keeps its name, but can no longer be chosen."""

    code: str
    closed: NotRequired[bool]


class ContactFields(TypedDict, total=False):
    """`hours` is a free text beside `opening`, or instead of it."""

    address: Text
    phone: str
    hours: Text
    opening: OpeningHours


class Region(Entry):
    name: Text


class Department(Entry):
    """`aliases` are other spellings, by which lists and workbooks may name the department. A closed one may have a
    `successor`: the department that has taken over its work."""

    name: Text
    aliases: NotRequired[list[str]]
    successor: NotRequired[str]


class Office(Entry, ContactFields):
    """A department in a region. Its `code` is `office_code(department, region)`.

    Results bear its full `name`. `credit_code` is its unified social credit code, and `seal` the name of its seal at
    the seal service. If it `only_issues` results, no case can be transferred to it. The `successor` of a closed office
    is a department, and wins over that of its own department. `reviewer` is the authority that reviews its decisions.
    """

    department: str
    region: str
    name: NotRequired[Text]
    credit_code: NotRequired[str]
    seal: NotRequired[str]
    only_issues: NotRequired[bool]
    reviewer: NotRequired[Text]
    reviewer_address: NotRequired[Text]
    reviewer_url: NotRequired[str]
    successor: NotRequired[str]


class Line(TypedDict):
    """One queue of a hall. It serves `places` visits of `minutes` at once, of which `bookable` can be booked. Without
    `departments` and `items` it serves everything, and without `opening` it has the hall's hours."""

    letter: str
    name: Text
    minutes: int
    places: int
    bookable: int
    departments: NotRequired[list[str]]
    items: NotRequired[list[str]]
    opening: NotRequired[OpeningHours]


def most_bookable(places: int) -> int:
    """At least 30% of a line's places stay for walk-ins. A line with one place keeps every second time for them."""
    return max(1, places * 7 // 10)


class Hall(Entry, ContactFields):
    """Without `departments`, all that have an office in the hall's region sit there. Without `map_url`, the link to a
    map searches for the address. With `machine_calls`, the hall's own queue machine issues and calls the numbers."""

    region: str
    name: Text
    departments: NotRequired[list[str]]
    map_url: NotRequired[str]
    lines: NotRequired[list[Line]]
    machine_calls: NotRequired[bool]


class Referral(Entry, ContactFields):
    """A service that others offer. It changes the shipped referral with the same code, field by field, or adds one. A
    closed one is not shown."""

    name: NotRequired[Text]
    office: NotRequired[Text]
    how: NotRequired[Text]
    words: NotRequired[list[str]]
    site: NotRequired[str]
    page: NotRequired[str]


class Directory(TypedDict):
    regions: list[Region]
    departments: list[Department]
    offices: list[Office]
    halls: list[Hall]
    referrals: list[Referral]


class DirectoryChange(TypedDict):
    """Entries to add or to replace whole, and the codes of those to delete. All other entries stay. `move` has the
    new departments of single services, by their codes."""

    put: Directory
    delete: NotRequired[dict[Kind, list[str]]]
    move: NotRequired[dict[str, str]]


class PostCount(TypedDict):
    """How many accounts and clients that are not disabled have a department and a hall. `staff` includes `officers`."""

    department: str | None
    hall: str | None
    staff: int
    officers: int
    clients: int


class Usage(TypedDict):
    """What depends on an entry that is closed, or on a service that moves. `services` and `cases` are the open ones.
    `staff` and `clients` are those that stay after the change, and None if the caller has not counted them."""

    kind: Kind | Literal["items"]
    code: str
    name: Text
    successor_name: Text | None
    services: int
    cases: int
    staff: int | None
    clients: int | None
    bookings: int


class Unstaffed(TypedDict):
    """The `items` of an office on which no officer can work."""

    department: str
    """the code of the department"""
    region: str
    """the code of the region"""
    items: list[str]
    """the codes of the services that are open or have open cases"""
    cases: int
    """the number of their open cases"""


class InUse(TypedDict):
    """The departments and halls of staff and clients. `identity` knows them, and the caller hands them to `cases`.
    `post_changes` is what the same workbook adds to the `posts`, or takes from them."""

    departments: list[str]
    halls: list[str]
    posts: NotRequired[list[PostCount]]
    post_changes: NotRequired[list[PostCount]]


class EntryDifference(TypedDict):
    """What a change does to an entry. `fields` are those that differ in a changed one."""

    kind: Kind
    code: str
    name: Text
    change: Literal["added", "changed", "deleted"]
    fields: list[str]


class EntryError(TypedDict):
    """Why an entry is refused. `rule` names the message, and `values` fill it in, such as the `nearest` code."""

    kind: Kind
    code: str
    field: str
    rule: str
    values: dict[str, str]


BookingConflict = Literal["closed", "withdrawn", "line", "hours", "overlap"]
"""Why a booking cannot be served: its hall or day is closed, its service is withdrawn, its line is gone or no longer
has the service, the visit is outside the hours, or other visits take all places."""


class AffectedBookings(TypedDict):
    """The bookings of one day that a change cancels, or whose hall gets another `address`. `callers` is how many of
    them have no account, and so get no notification."""

    hall: Text
    day: str
    reason: BookingConflict | Literal["address"]
    times: list[str]
    callers: int


class ChangeResult(TypedDict):
    """Nothing is saved if there are `errors`. `unstaffed` has the services that lose their last officer. `returning`
    has the work that reopened entries take back from their successors."""

    revision: int
    differences: list[EntryDifference]
    errors: list[EntryError]
    usage: NotRequired[list[Usage]]
    returning: NotRequired[list[Usage]]
    unstaffed: NotRequired[list[Unstaffed]]
    bookings: NotRequired[list[AffectedBookings]]


class Link(TypedDict):
    name: Text
    url: str


class Site(TypedDict, total=False):
    """How the platform presents itself. `logo` and `picture` are the SHA-256 digests of stored pictures.

    `police_number` is the 公安备案号, `site_code` the 网站标识码, and `owner` who runs the site (主办单位).
    """

    name: Text
    place_name: Text
    logo: str
    picture: str
    colour: str
    phone: str
    phone_hours: Text
    icp_number: str
    police_number: str
    site_code: str
    owner: Text
    links: list[Link]
    privacy_controller: Text
    privacy_contact: Text
    privacy_notice: Text


class ListEntry(TypedDict):
    """The answer in a form is the `name` in simplified Chinese. `code` is what other systems call the entry. A
    closed one is no longer offered, but stays a valid answer."""

    name: Text
    code: NotRequired[str]
    closed: NotRequired[bool]


class City(TypedDict):
    """What readers get: the directory that is in force, and the site settings. `tag` changes whenever they do.

    `source` is `file` while `ONEHALL_PLACES_FILE` is set. Departments and halls are only checked if the directory
    `is_declared`: in a file, or by somebody who has saved it. `undeclared_halls` have no entry, but were in use before
    that, and are still accepted. The directory has every department that items use, declared or not. `lists` has
    the city's own shared lists by their codes, and `handovers` the rows of `successors.Successors`.
    """

    tag: str
    source: Literal["database", "file"]
    is_declared: bool
    undeclared_halls: NotRequired[list[str]]
    lists: NotRequired[dict[str, list[ListEntry]]]
    handovers: NotRequired[list[list[str]]]
    has_records: NotRequired[bool]
    """A register of records is connected, or people still have proofs from one."""
    directory: Directory
    site: Site


class CitySource(TypedDict):
    """What editors get: the texts as they were entered, and the `revision` on which a change is based."""

    revision: int
    source: Literal["database", "file"]
    directory: Directory
    site: Site


def office_code(department: str, region: str) -> str:
    return f"{department}.{region}"


def empty_directory() -> Directory:
    return {"regions": [], "departments": [], "offices": [], "halls": [], "referrals": []}


def serves(line: Line, item: str, department: str) -> bool:
    items, departments = line.get("items", ()), line.get("departments", ())
    return item in items or department in departments or not (items or departments)
