"""Chooses who acts next, which links they follow and which form they send.

It prefers what it has not seen or not got accepted, and the matters that were touched last.
It knows no feature: all it has are the pages.
"""

import random
from collections import Counter, defaultdict, deque
from typing import NamedTuple
from urllib.parse import urlencode, urlsplit

from msgspec.structs import replace

from tests.simulation.council import Council, has_errors, opens
from tests.simulation.files import name_for
from tests.simulation.memory import ROW, UPSETTING, FormKind, Memory, rows_in
from tests.simulation.offers import Offer
from tests.simulation.people import CITIZEN, DEPARTMENT, REGULARS, UNLISTED, Person
from tests.simulation.routes import NOT_OPENED
from tests.simulation.steps import Sending, Step
from tests.simulation.values import Typist
from tests.support.form_walk import NOT_FOLLOWED, Form, Page, kind_of

ROLES = {
    "clerk": 40,
    "administrator": 5,
    "chair": 8,
    "secretary": 3,
    "technician": 1,
    "committee head": 7,
    "deputy": 4,
    "delegate": 5,
    UNLISTED: 4,
    "specialist": 2,
    "official": 4,
    "guest": 1,
    DEPARTMENT: 10,
    CITIZEN: 10,
}
CONTENT = "//main//a | //*[contains(@class, 'next')]//a"
NEW_LINKS = 2  # that are tried at each step, beside those that the person follows
RELATED_LINKS = 8  # that are tried on each page near something that was annulled or moved
QUERY_FORMS = "//form[ancestor::main or .//main][not(@method) or @method='get']"
FURTHER_CHANGES = 2  # to each row that was annulled or moved
SENDINGS = 6  # in one step: corrections after a refusal, and confirmations
# These change the whole office, so a later step puts them back.
SWITCHES = ("/office/modules", "/office/council")
SWITCHED_STEPS = 10


class Choice(NamedTuple):
    person: Person
    page: Page
    offer: Offer


class Changed(NamedTuple):
    by: FormKind
    row: str  # its path
    side: int  # which of the rows that the form named


class Walker:
    def __init__(self, council: Council, chance: random.Random) -> None:
        self._council, self._chance = council, chance
        self._memory = Memory(council, chance)
        self._options: dict[str, Counter[str]] = defaultdict(Counter)  # by route
        self._recent: deque[tuple[Person, str]] = deque(maxlen=10)
        self._changed: deque[Changed] = deque(maxlen=2 * FURTHER_CHANGES)
        self._tied: dict[FormKind, list[str]] = {}  # the two rows that such a form named last
        self._pairs: Counter[tuple[FormKind, int, FormKind]] = Counter()
        self._undoing: deque[Step] = deque()

    def act(self, step: Step) -> None:
        """Let somebody send a form, and record it in the step."""
        if self._undoing and self._undoing[0].number <= step.number:
            undoing = self._undoing.popleft()
            step.person, step.page, step.sendings = undoing.person, undoing.page, undoing.sendings
            self._council.send_all(step)
            return
        for _ in range(NEW_LINKS):
            if new := self._memory.take_new_link():
                self._follow(*new)
        self._read_mail()
        ways = self._go_on, self._return_to_form, self._start_at_home, self._change_mind
        for _ in range(4):
            weights = 25, 45, 18, 12, 60 if self._changed else 10
            if choice := self._chance.choices((*ways, self._change_again), weights)[0]():
                step.person, step.page = choice.person.id, choice.page.path
                accepted = self._council.accepted.total()
                self._note_answer(choice, self._send(step, choice))
                if self._council.accepted.total() > accepted:
                    self._memory.forms_sent[choice.person.id] += 1
                    self._look_around(choice)
                return

    def _read_mail(self) -> None:
        """Read the pages that new mails and notices lead to, and so learn of their forms."""
        while self._council.delivered:
            person, page = self._council.delivered.popleft()
            self._memory.read(person, page)

    def _start_at_home(self) -> Choice | None:
        """Start from Today, My work, the portal's first page, or a link in a mail or notice."""
        (role,) = self._chance.choices(list(ROLES), list(ROLES.values()))
        people = [it for it in self._council.people.with_role(role) if it.mailed or it.homes]
        if not people:
            return None
        person = self._chance.choice(people[:REGULARS] if self._chance.random() < 0.8 else people)
        from_mail = person.mailed and (not person.homes or self._chance.random() < 0.4)
        path = self._chance.choice(person.mailed[-12:] if from_mail else person.homes)
        return self._browse(person, path, self._chance.randint(not from_mail, 3))

    def _go_on(self) -> Choice | None:
        """Return to a matter that was touched lately, as the same person or as a colleague."""
        if not self._recent:
            return None
        person, path = self._chance.choice([*self._recent, *[self._recent[-1]] * 6])
        if person.doors and self._chance.random() < 0.25:
            colleagues = self._council.people.regulars("clerk", "clerk", "chair", "committee head")
            person = self._chance.choice(colleagues)
        return self._browse(person, path, self._chance.randint(0, 2), stays=True)

    def _return_to_form(self) -> Choice | None:
        """Open a page on which somebody has seen a form before."""
        memory = self._memory
        if not (kinds := [kind for kind, places in memory.places.items() if places]):
            return None
        (kind,) = self._chance.choices(kinds, list(map(memory.appeal, kinds)))
        person, path = place = self._chance.choice(memory.places[kind])
        page = self._open(person, path)
        offers = [it for it in memory.offers(person, page) if memory.form_kind(person, it) == kind]
        if not offers and place in memory.places[kind]:
            memory.places[kind].remove(place)
        return Choice(person, page, self._chance.choice(offers)) if offers else None

    def _change_mind(self) -> Choice | None:
        """Annul, move, merge or close something, preferably what is tied to other things."""
        memory = self._memory
        route, rows = memory.upsettable_rows(4)
        opened = [(who, page) for path, who in rows if (page := self._open(who, path))]
        if not (opened := [it for it in opened if memory.upsetting_targets(*it, route)]):
            return None
        person, page = max(opened, key=lambda it: len(_related_rows(it[1])))
        target = self._chance.choice(memory.upsetting_targets(person, page, route))
        offers = [it for it in memory.offers(person, page) if it.action == target]
        if not offers and target in page.links():
            page = self._follow(person, page, target)
            offers = memory.offers(person, page)
        return Choice(person, page, self._chance.choice(offers)) if offers else None

    def _change_again(self) -> Choice | None:
        """Do to a row that was merged or moved what was done to another row of its kind."""
        if self._changed:
            first, row, side = self._changed.pop()
        elif self._tied:
            first = self._chance.choice(list(self._tied))
            side, row = self._chance.choice(list(enumerate(self._tied[first])))
        else:
            return None
        if not (known := self._memory.upsetting_places(row)):
            return None
        buttons = Counter(kind.route for kind in known)
        weights = [(1 + self._pairs[first, side, it]) ** -3 / buttons[it.route] for it in known]
        (kind,) = self._chance.choices(list(known), weights)
        self._pairs[first, side, kind] += 1
        person, path = known[kind]
        page = self._open(person, path)
        offers = self._memory.offers(person, page)
        offers = [it for it in offers if self._memory.form_kind(person, it) == kind]
        return Choice(person, page, self._chance.choice(offers)) if offers else None

    def _browse(self, person: Person, path: str, depth: int, stays: bool = False) -> Choice | None:
        """Follow links, `depth` at least, until a page has a form that is worth sending."""
        page = self._open(person, path)
        for followed in range(depth + 3):
            if page is None:
                break
            offers = self._memory.offers(person, page)
            alike = Counter(offer.label for offer in offers)  # in the rows of a table
            weights = [self._weigh(person, offer) / alike[offer.label] for offer in offers]
            if followed >= depth and self._chance.random() < 4 * sum(weights):
                return Choice(person, page, self._chance.choices(offers, weights)[0])
            page = self._follow_one(person, page, path if stays else "")
        return None

    def _weigh(self, person: Person, offer: Offer) -> float:
        appeal = self._memory.appeal(self._memory.form_kind(person, offer))
        return appeal + 0.25 * _is_gold(offer.element)

    def _follow_one(self, person: Person, page: Page, near: str) -> Page | None:
        queries = page.tree.xpath(QUERY_FORMS)
        if queries and self._chance.random() < (0.6 if person.role == CITIZEN else 0.15):
            return self._ask(person, Form(page.url, self._chance.choice(queries)))
        links = page.links(CONTENT if near else "//a")
        paths = [it for it in links if not (NOT_FOLLOWED.search(it) or NOT_OPENED.match(it))]
        kinds = [self._memory.link_kind(person, link) for link in paths]
        alike, row = Counter(kinds), ROW.match(near)
        weights = [
            (1 + 3 * _is_gold(links[link]) + 5 * bool(row and row[0] in link))
            * self._memory.novelty(kind)
            / alike[kind] ** 0.7
            for link, kind in zip(paths, kinds, strict=True)
        ]
        return self._follow(person, page, *self._chance.choices(paths, weights)) if paths else None

    def _ask(self, person: Person, form: Form) -> Page | None:
        """Send a form that searches, filters or chooses, and so changes nothing."""
        typist = Typist(self._chance, 0, self._council.clock.today, [], Counter(), eagerness=0.3)
        query = urlencode(form.values() | typist.fill(form), doseq=True)
        return self._open(person, f"{urlsplit(form.action).path}?{query}")

    def _look_around(self, choice: Choice) -> None:
        """After something was annulled or moved, open it, what it is tied to, and their links."""
        person, start = choice.person, choice.page
        if UPSETTING.search(choice.offer.action):
            rows = rows_in(choice.offer.action)
        elif UPSETTING.search(f"/{choice.offer.button[1]}"):  # the page, not the address, has them
            rows = _related_rows(start)[:2]
        else:
            return
        kind = self._memory.form_kind(person, choice.offer)
        if rows[1:]:
            self._tied[kind] = rows
        if self._chance.random() < (1 + self._memory.tried[kind]) ** -0.5:  # or it never ends
            self._changed.extend(
                [Changed(kind, row, side) for side, row in enumerate(rows)] * FURTHER_CHANGES
            )
        partners = [it for pair in self._tied.values() if set(pair) & set(rows) for it in pair]
        rows = list(dict.fromkeys(rows + partners))
        pages = [self._open(person, path) for path in rows or [start.path]]
        tied = [path for page in pages[:1] if page for path in _related_rows(page)[:2]]
        for page in filter(None, [*pages, *(self._open(person, path) for path in tied)]):
            links = {kind_of(it): it for it in page.links(CONTENT) if not NOT_FOLLOWED.search(it)}
            for link in list(links.values())[:RELATED_LINKS]:
                self._follow(person, page, link)

    def _open(self, person: Person, path: str) -> Page | None:
        if person.id not in self._council.people.present:
            return None
        if not opens(page := self._council.open(person, path)):
            return None
        self._memory.read(person, page)
        return page

    def _follow(self, person: Person, source: Page, link: str) -> Page | None:
        if person.id not in self._council.people.present:
            return None
        self._memory.note_followed(person, link)
        if page := self._council.follow(person, source, link):
            self._memory.read(person, page)
        return page

    def _send(self, step: Step, choice: Choice) -> Page | None:
        """Send a form, correct it if it is refused, and confirm what the answer asks."""
        council, (person, page, offer) = self._council, choice
        kind = self._memory.form_kind(person, offer)
        self._memory.tried[kind] += 1
        typist = Typist(
            self._chance,
            step.number,
            council.clock.today,
            list(council.secrets.receipts),
            self._options[kind.route],
            eagerness=self._chance.choice((0.1, 0.5, 0.5, 0.9)),
            senders=council.secrets.known_names(council.clock.now),
        )
        if kind.route in SWITCHES and offer.form:
            self._plan_undoing(step, choice, typist)
        accepted, retries, corrections = council.accepted.total(), [0, 1], 1
        for _ in range(SENDINGS):
            step.sendings.append(self._fill(typist, offer))
            answer = council.send(step, page, step.sendings[-1])
            if answer is None or answer.status >= 500 or _was_led_to(answer):
                break
            again = self._next_offer(person, answer, offer)
            if again and (corrections or not has_errors(answer)):
                corrections -= has_errors(answer)
                page, offer, typist.eagerness = answer, again, 0.05
            elif council.accepted.total() == accepted and retries:
                step.sendings.clear()  # nothing has changed: start again with less, then more
                page, offer, corrections = choice.page, choice.offer, 1
                typist.eagerness = retries.pop(0)
            else:
                break
        return answer

    def _plan_undoing(self, step: Step, choice: Choice, typist: Typist) -> None:
        """Plan the step that puts a switch back, with the modules that go off along with it."""
        person, page, offer = choice
        buttons = [offer.button]
        if offer.button[0] == "off":
            buttons += [it.button for it in self._memory.offers(person, page)]
            buttons = [("on", module) for name, module in dict.fromkeys(buttons) if name == "off"]
        values = typist.keep(offer.form)
        sendings = [Sending(action=offer.action, button=it, values=values) for it in buttons]
        self._undoing.append(replace(step, number=step.number + SWITCHED_STEPS, sendings=sendings))

    def _next_offer(self, person: Person, answer: Page, sent: Offer) -> Offer | None:
        """Return the form whose wrong fields are marked, or one that the answer goes on with."""
        offers = self._memory.offers(person, answer)
        same = [it for it in offers if (it.action, it.button) == (sent.action, sent.button)]
        if has_errors(answer) and same:
            return same[0]
        gold = [it for it in offers if _is_gold(it.element)]
        others = [it for it in gold or offers if it.label != sent.label]
        return self._chance.choice(others) if others and answer.status in (200, 409) else None

    def _fill(self, typist: Typist, offer: Offer) -> Sending:
        sending = Sending(action=offer.action, button=offer.button, label=offer.label)
        if offer.form is None:
            sending.files = {"file": name_for("", self._chance)}
            return sending
        sending.values = typist.fill(offer.form)
        for field in offer.file_fields:
            if field.get("accept", "").startswith(".") or self._chance.random() < 0.4:
                sending.files[field.get("name")] = name_for(field.get("accept", ""), self._chance)
        return sending

    def _note_answer(self, choice: Choice, answer: Page | None) -> None:
        """Remember the matter that a form was about, and where the form has led."""
        person, start = choice.person, choice.page.path
        row = ROW.match(start)
        self._recent.append((person, row[0] if row else start))
        if not (answer and answer.text and opens(answer)):
            return
        if _was_led_to(answer):
            self._memory.read(person, answer)
            self._recent.append((person, answer.path))
        if not person.doors:  # without a menu, these are the only ways back
            onward = [answer.path] if _was_led_to(answer) else list(answer.links(CONTENT))[:3]
            person.mailed += [path for path in onward if path not in person.mailed]


def _related_rows(page: Page) -> list[str]:
    """Return the other rows that a row's page links to, those of its own kind first."""
    rows = [link for link in page.links(CONTENT) if ROW.fullmatch(link) and link != page.path]
    return sorted(rows, key=lambda link: kind_of(link) != kind_of(page.path))


def _is_gold(element) -> bool:
    return "gold" in element.get("class", "")


def _was_led_to(answer: Page) -> bool:
    return answer.response.request.method == "GET"
