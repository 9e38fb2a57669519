"""What the people have seen and tried so far, and so what is worth a visit next."""

import random
import re
from collections import Counter, defaultdict, deque
from typing import NamedTuple

from hub.auth.service import DAY
from tests.simulation.council import Council
from tests.simulation.offers import Offer, offers_on
from tests.simulation.people import CITIZEN, Person
from tests.simulation.routes import NOT_SENT
from tests.simulation.server import FIRST_DAY
from tests.support.form_walk import Page, kind_of

ROW = re.compile(r"[^?]*/\d+")
ACCOUNT = re.compile(r"/office/people/([^/?]+)")
UPSETTING = re.compile(
    r"/(annul|withdraw|merged?|compare|split|move|letter|petition|close|leave|cancel|delete|remove"
    r"|secret|protect|erase|undo|return|reopen|postpone|take-back)(/\d+)?($|\?)"
)
# These leave few people with a post, so they wait for the end of the year.
ENDS_THE_TERM = re.compile(r"/office/roster/(close|terms|import)")
TERM_LASTS = 270 * DAY
BUSY_PEOPLE = 5
MAX_BRANCHES = 6  # a longer radio group is a list of rows
PLACES = 12  # that are remembered for each kind of form


class LinkKind(NamedTuple):
    reader: str  # the kind of person, or "" for anybody
    route: str
    page: str = ""  # finer than the route, or "" for all of it


class FormKind(NamedTuple):
    route: str
    action: str
    button: str
    workspace: str
    brings_work: bool  # a citizen writes something


class Memory:
    def __init__(self, council: Council, chance: random.Random) -> None:
        self._council, self._chance = council, chance
        self._opened: Counter[LinkKind] = Counter()
        self._new_links: dict[LinkKind, tuple[Person, Page, str]] = {}
        self._rows: dict[LinkKind, dict[str, Person]] = defaultdict(dict)  # each with a reader
        # By the route that annuls or moves them, in the order of discovery.
        self._upsettable: dict[str, dict[LinkKind, None]] = defaultdict(dict)
        self.forms_sent: Counter[str] = Counter()  # by person
        self.places: dict[FormKind, deque[tuple[Person, str]]] = {}
        self.tried: Counter[FormKind] = Counter()
        self._branches: dict[FormKind, int] = {}
        # Without these two, nobody could go on or undo anything.
        self._kept = {council.people.with_role(role)[-1].id for role in ("clerk", "administrator")}

    def read(self, person: Person, page: Page) -> None:
        """Remember a page's forms, its rows, and its links of new kinds."""
        for offer in self._offers_ever(person, page):
            form = self.form_kind(person, offer)
            if form not in self._branches:
                self._branches[form] = _count_branches(offer)
            places = self.places.setdefault(form, deque(maxlen=PLACES))
            if (place := (person, _in_workspace(page.path, offer))) not in places:
                places.append(place)
        for link in page.links():
            if not self._opened[kind := self.link_kind(person, link)]:
                self._new_links[kind] = person, page, link
            if ROW.fullmatch(link) or kind.page == link != kind_of(link):
                self._rows[kind][link] = person
        if (kind := self.link_kind(person, page.path)) in self._rows:
            for target in self.upsetting_targets(person, page):
                self._upsettable[self._council.route(person, target)][kind] = None

    def upsetting_targets(self, person: Person, page: Page, route: str = "") -> list[str]:
        """Return a page's links and actions that annul or move something, or those of one route."""
        targets = [*page.links("//main//a"), *(it.action for it in self.offers(person, page))]
        return [
            target
            for target in dict.fromkeys(targets)
            if UPSETTING.search(target) and route in ("", self._council.route(person, target))
        ]

    def note_followed(self, person: Person, link: str) -> None:
        reader, route, page = kind = self.link_kind(person, link)
        self._new_links.pop(kind, None)
        self._opened.update(LinkKind(who, route, it) for who in (reader, "") for it in (page, ""))

    def offers(self, person: Person, page: Page | None) -> list[Offer]:
        """Return what may be sent from a page today."""
        offers = self._offers_ever(person, page) if page else ()
        return [offer for offer in offers if not self._is_too_early(offer.action)]

    def _offers_ever(self, person: Person, page: Page) -> list[Offer]:
        return [
            offer
            for offer in offers_on(page)
            if self._council.route(person, offer.action)
            and not (NOT_SENT.match(offer.action) or _account_in(offer.action) in self._kept)
        ]

    def _is_too_early(self, action: str) -> bool:
        is_early = self._council.clock.now < FIRST_DAY + TERM_LASTS
        return is_early and bool(ENDS_THE_TERM.match(action))

    def link_kind(self, person: Person, link: str) -> LinkKind:
        return LinkKind(person.kind, self._council.route(person, link), self._kind_of(link))

    def form_kind(self, person: Person, offer: Offer) -> FormKind:
        button = re.sub(r"\S*\d\S*|[:=].*", "", " ".join(offer.button))[:24]
        route = self._council.route(person, offer.action)
        writes = offer.form is not None and bool(offer.form.element.xpath(".//textarea"))
        brings_work = person.role == CITIZEN and writes
        return FormKind(route, self._kind_of(offer.action), button, _workspace(offer), brings_work)

    def _kind_of(self, path: str) -> str:
        """Return what like addresses have in common. A busy person's account is like no other."""
        if account := _account_in(path):
            is_busy = account in dict(self.forms_sent.most_common(BUSY_PEOPLE))
            return path.partition("?")[0] if is_busy else kind_of(path.replace(account, "0"))
        return kind_of(path)

    def appeal(self, kind: FormKind) -> float:
        """Return how much a form is worth sending. Citizens never tire, since they bring work."""
        if self._is_too_early(kind.route):
            return 0
        is_new = not self._council.accepted[kind.route]
        weight = 15 if is_new else 1 + 4 * bool(kind.workspace)
        branches = self._branches.get(kind, 1)
        if branches > max(1, self.tried[kind]):
            weight += 4
        return weight / (1 + self.tried[kind] / branches) ** 1.5 + 3 * kind.brings_work

    def novelty(self, kind: LinkKind) -> float:
        return 1 / (1 + self._opened[kind]) ** 0.5

    def take_new_link(self) -> tuple[Person, Page, str] | None:
        """Return a link of a kind that its reader has never followed, at best one nobody has."""

        def weight(kind: LinkKind) -> int:
            if not self._opened[LinkKind("", kind.route)]:
                return 300
            if not self._opened[LinkKind(kind.reader, kind.route)]:
                return 30 if kind.reader.startswith(("clerk", CITIZEN)) else 3
            return 1 if self._opened[LinkKind("", kind.route, kind.page)] else 8

        if not (kinds := list(self._new_links)):
            return None
        return self._new_links.pop(self._chance.choices(kinds, list(map(weight, kinds)))[0])

    def upsetting_places(self, row: str) -> dict[FormKind, tuple[Person, str]]:
        """Return where this row would have the forms that annul or move others of its kind."""
        other_row = re.compile(re.escape(row.rpartition("/")[0]) + r"/\d+")
        return {
            kind: (person, other_row.sub(row, path))
            for kind, places in self.places.items()
            for person, path in list(places)[-1:]
            if UPSETTING.search(kind.action) and other_row.match(path)
        }

    def upsettable_rows(self, count: int) -> tuple[str, list[tuple[str, Person]]]:
        """Return a route that annuls, moves, merges or closes, and a few rows that it may take."""
        if not (routes := list(self._upsettable)):
            return "", []
        sizes = (sum(len(self._rows[kind]) for kind in self._upsettable[it]) for it in routes)
        (route,) = self._chance.choices(routes, [min(20, 2 + size) for size in sizes])
        rows = list(self._rows[self._chance.choice(list(self._upsettable[route]))].items())
        return route, self._chance.sample(rows, min(count, len(rows)))


def rows_in(action: str) -> list[str]:
    """Return the paths of the rows that an action names: two where one is set against another."""
    found = re.match(r"([^?]*?)/(\d+)(?:/[a-z]+/(\d+)$)?", action)
    return [f"{found[1]}/{id}" for id in found.groups()[1:] if id] if found else []


def _count_branches(offer: Offer) -> int:
    """Return the size of a form's largest radio group. Each choice may lead somewhere else."""
    names = offer.form.element.xpath(".//input[@type='radio']/@name") if offer.form else []
    return min(MAX_BRANCHES, max(Counter(names).values(), default=1))


def _workspace(offer: Offer) -> str:
    """Return the other body for which the office sends a form, or "" for the council."""
    named = offer.form.element.xpath("input[@name='workspace']/@value") if offer.form else []
    return "".join(named[:1]).replace("council", "")


def _in_workspace(path: str, offer: Offer) -> str:
    """Return an address of the page that does not depend on the browser's last choice of body."""
    if not (workspace := _workspace(offer)) or "workspace=" in path:
        return path
    return f"{path}{'&' if '?' in path else '?'}workspace={workspace}"


def _account_in(path: str) -> str:
    found = ACCOUNT.match(path)
    return found[1] if found else ""
