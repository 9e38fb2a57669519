"""What the people have seen and tried so far, and so what is worth a visit next."""

import random
import re
from collections import Counter, defaultdict, deque
from typing import NamedTuple

from hub.auth.service import DAY
from tests.form_walk import Page, kind_of
from tests.simulation.council import Council
from tests.simulation.offers import Offer, offers_on
from tests.simulation.people import CITIZEN, Person
from tests.simulation.routes import NOT_SENT
from tests.simulation.server import FIRST_DAY

ROW = re.compile(r"[^?]*/\d+")
ACCOUNT = re.compile(r"/office/people/([^/?]+)")
UPSETTING = re.compile(
    r"/(annul|withdraw|merge|compare|split|move|letter|petition|close|leave|cancel|delete|remove"
    r"|secret|protect|erase|undo|return|reopen|postpone|take-back)(/\d+)?($|\?)"
)
# These leave few people with a post, so they wait for the end of the year.
ENDS_THE_TERM = re.compile(r"/office/roster/(close|terms|import)")
TERM_LASTS = 300 * DAY
PLACES = 12  # that are remembered for each kind of form


class LinkKind(NamedTuple):
    reader: str  # the kind of person, or "" for anybody
    route: str
    page: str = ""  # finer than the route, or "" for all of it


class FormKind(NamedTuple):
    route: str
    action: str
    button: str
    brings_work: bool  # a citizen writes something


class Memory:
    def __init__(self, council: Council, chance: random.Random) -> None:
        self._council, self._chance = council, chance
        self._opened: Counter[LinkKind] = Counter()
        self._new_links: dict[LinkKind, tuple[Person, Page, str]] = {}
        self._rows: dict[LinkKind, dict[str, Person]] = defaultdict(dict)  # each with a reader
        self._upsettable: dict[LinkKind, None] = {}  # in the order of discovery
        self.places: dict[FormKind, deque[tuple[Person, str]]] = {}
        self.tried: Counter[FormKind] = Counter()
        # Without these two, nobody could go on or undo anything.
        self._kept = {council.people.with_role(role)[-1].id for role in ("clerk", "administrator")}

    def read(self, person: Person, page: Page) -> None:
        """Remember a page's forms, its rows, and its links of new kinds."""
        for offer in self.offers(person, page):
            places = self.places.setdefault(self.form_kind(person, offer), deque(maxlen=PLACES))
            if (person, page.path) not in places:
                places.append((person, page.path))
        for link in page.links():
            if not self._opened[kind := self.link_kind(person, link)]:
                self._new_links[kind] = person, page, link
            if ROW.fullmatch(link) or kind.page == link != kind_of(link):
                self._rows[kind][link] = person
        targets = [*page.links("//main//a"), *(form.action for form in page.forms)]
        kind = self.link_kind(person, page.path)
        if kind in self._rows and any(map(UPSETTING.search, targets)):
            self._upsettable[kind] = None

    def note_followed(self, person: Person, link: str) -> None:
        reader, route, page = kind = self.link_kind(person, link)
        self._new_links.pop(kind, None)
        self._opened.update(LinkKind(who, route, it) for who in (reader, "") for it in (page, ""))

    def offers(self, person: Person, page: Page | None) -> list[Offer]:
        """Return what may be sent from a page."""
        return [
            offer
            for offer in (offers_on(page) if page else ())
            if self._council.route(person, offer.action) and self._may_send(offer.action)
        ]

    def _may_send(self, action: str) -> bool:
        if ENDS_THE_TERM.match(action):
            return self._council.clock.now >= FIRST_DAY + TERM_LASTS
        return not (NOT_SENT.match(action) or _account_in(action) in self._kept)

    def link_kind(self, person: Person, link: str) -> LinkKind:
        return LinkKind(person.kind, self._council.route(person, link), self._kind_of(link))

    def form_kind(self, person: Person, offer: Offer) -> FormKind:
        button = re.sub(r"\S*\d\S*|[:=].*", "", " ".join(offer.button))[:24]
        route = self._council.route(person, offer.action)
        writes = offer.form is not None and bool(offer.form.element.xpath(".//textarea"))
        brings_work = person.role == CITIZEN and writes
        return FormKind(route, self._kind_of(offer.action), button, brings_work)

    def _kind_of(self, path: str) -> str:
        """Return what like addresses have in common. A regular's account is like no other."""
        if account := _account_in(path):
            regulars = self._council.people.regulars("clerk", "chair", "committee head", "deputy")
            is_regular = account in {person.id for person in regulars}
            return path.partition("?")[0] if is_regular else kind_of(path.replace(account, "0"))
        return kind_of(path)

    def appeal(self, kind: FormKind) -> float:
        """Return how much a form is worth sending. Citizens never tire, since they bring work."""
        is_new = not self._council.accepted[kind.route]
        return (15 if is_new else 1) / (1 + self.tried[kind]) ** 1.5 + 3 * kind.brings_work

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

    def upsettable_rows(self, count: int) -> list[tuple[str, Person]]:
        """Return a few rows of one kind that can be annulled, moved, merged or closed."""
        if not (kinds := list(self._upsettable)):
            return []
        (kind,) = self._chance.choices(kinds, [min(40, 4 + len(self._rows[it])) for it in kinds])
        rows = list(self._rows[kind].items())
        return self._chance.sample(rows, min(count, len(rows)))


def _account_in(path: str) -> str:
    found = ACCOUNT.match(path)
    return found[1] if found else ""
