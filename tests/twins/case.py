"""One thing that is done and taken back, and the differences that it may leave."""

import random
import re
from collections import Counter
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from datetime import date, timedelta
from functools import partial
from typing import ClassVar, NamedTuple
from zlib import crc32

from hub.meeting.base import SECOND, Command
from hub.meeting.state.meeting import Meeting
from tests.simulation import offers
from tests.simulation.council import SHARED_LINK, Council, is_accepted
from tests.simulation.marks import text_mark
from tests.simulation.meetings import Sitting
from tests.simulation.people import DEPARTMENT, STAFF
from tests.simulation.routes import PORTAL
from tests.simulation.script import Typed, choose_offer, fill_in, name_of
from tests.simulation.server import seed_secrets
from tests.simulation.steps import Step
from tests.simulation.values import Typist
from tests.support.form_walk import Page

# People of the demonstration.
ADMIN, CLERK, CHAIR, SECRETARY, TECHNICIAN = "QT01", "VP01", "HG001", "HG006", "KT01"
HEAD, DELEGATE, DEPUTY, OFFICIAL, GUEST = "HG010", "HG002", "HG085", "syt.khoi", "KM01"
SESSION = 1  # which is sitting
OUTCOME = re.compile(r"[?&](act|did|done|saved|said|undo|undone)\b")  # says what a form has done
COMPLAINTS = "//*[@role='alert' or @aria-invalid='true' or contains(@class, 'error')]"


class Stays(NamedTuple):
    """A difference that taking back rightly leaves, on the pages and in the lines that match."""

    reason: str
    pages: str  # matched from the start of a path, or of "portal:/", "screen:" or "mail:"
    words: str = ""  # searched in the line. Only the office's own pages may leave it out
    readers: str = ""


class Case:
    """Subclass this in `cases/`. The methods run in their order here, each for all cases."""

    takes_back: ClassVar[tuple[str, ...]] = ()  # see `operations.py`
    # In their patterns, MARK stands for this case's mark, and STATUS for a page that opens or not.
    stays: ClassVar[tuple[Stays, ...]] = ()
    at_once = False  # whether `do` must come right before `take_back`, as for an Undo button

    def prepare(self) -> None:
        """Do what both councils need beforehand."""

    def do(self) -> None:
        """Do the thing, in the first council only."""
        raise NotImplementedError

    def follow(self) -> None:
        """Do the usual work that spreads it, such as publishing, in both councils."""

    def take_back(self) -> None:
        """Take it back, in the first council only."""
        raise NotImplementedError

    def __init__(self, council: Council) -> None:
        self.council, self.mark = council, self.own_mark()
        self.words = f"Nội dung thử {self.mark}"
        self.sent: list[str] = []  # the accepted forms and commands of the present phase
        self.visited: list[tuple[str, str]] = []  # people and paths, where the crawl will start
        self._phase = ""

    @classmethod
    def own_mark(cls) -> str:
        """Return the word in all that this case types. Everybody searches for it."""
        return text_mark(cls._number())

    @classmethod
    def _number(cls) -> int:
        return crc32(cls.__name__.encode()) % 26**4

    def play(self, phase: str) -> None:
        self._phase, self.sent = phase, []
        getattr(self, phase)()

    def day(self, days_ahead: int = 0) -> date:
        return self.council.clock.today + timedelta(days=days_ahead)

    def open(self, person: str, path: str) -> Page:
        """Open a page. It will be compared, with the pages that it links to."""
        page = self.council.open(self.council.people.present[person], path)
        self._visit(person, page)
        return page

    def link(self, person: str, where: str | Page, pattern: str) -> str:
        """Return a page's first link for which "PATH LABEL" matches."""
        page = self.open(person, where) if isinstance(where, str) else where
        links = {path: " ".join(it.text_content().split()) for path, it in page.links().items()}
        found = [path for path, label in links.items() if re.search(pattern, f"{path} {label}")]
        assert found, f"{page.path} has no link “{pattern}” among {[*page.links('//main//a')]}"
        return found[0]

    def is_offered(self, person: str, path: str, press: str) -> bool:
        """Return whether a page has a button, as when only one council has news to publish."""
        offered = offers.offers_on(self.open(person, path))
        return any(re.search(press, name_of(offer)) for offer in offered)

    def send(
        self,
        person: str,
        where: str | Page,
        press: str = "",
        /,
        *,
        files: Mapping[str, tuple[str, bytes]] | None = None,
        **typed: Typed,
    ) -> Page:
        """Send a form that must be accepted, run the jobs, and return the page that answers.

        `files` has a name and the content for each field. An upload widget's field is "file".
        """
        council, who = self.council, self.council.people.present[person]
        page = self.open(person, where) if isinstance(where, str) else where
        offer = choose_offer(page, press, set(typed))
        typist = Typist(self._next_step(), self._number(), self.day(), [], Counter(), eagerness=0)
        sending = fill_in(offer, typist, typed)
        council.people.keep_signed_in(who)
        answer = offers.post(who, offer, sending, files or {})
        landed = council.land(who, answer)
        assert is_accepted(answer), (
            f"{offer.action} refuses {sending.values} with {answer.status}: "
            f"{landed.words(COMPLAINTS)} {landed.words()[:600]}"
        )
        route = council.route(who, offer.action).removeprefix(PORTAL)
        values = offers.values_of(offer, sending).items()
        said = (f"{name}={value}" for name, chosen in values for value in chosen)
        self.sent.append(" ".join([route, offer.action, *said]))
        if landed is not answer:
            self._visit(person, landed)
        self.visited += [(DEPARTMENT, link) for link in re.findall(SHARED_LINK, landed.text)]
        self.settle()
        return landed

    def command(self, command: Command, person: str = "", session: int = SESSION) -> Meeting:
        """Send a command that must be recorded, as this person or the first who may."""
        with self.sitting(session) as sitting:
            at_seat = bool(person) and self.council.people.present[person].role not in STAFF
            ask = partial(sitting.ask, person, at_seat=at_seat) if person else sitting.lead
            assert ask(command), f"{command} is refused: {sitting.refusal}"
        self.sent.append(type(command).__name__)
        return self.meeting(session)

    def create(self, command: Command, person: str = "", session: int = SESSION) -> str:
        """Send a command, and return the id of what it has made."""
        id = self.meeting(session).next_id
        self.command(command, person, session)
        return id

    @contextmanager
    def sitting(self, session: int = SESSION) -> Iterator[Sitting]:
        step = Step(number=self._number(), kind="meeting", now=0, session=session)
        with Sitting(self.council, step, self._next_step()) as sitting:
            yield sitting
        self.settle()

    def meeting(self, session: int = SESSION) -> Meeting:
        return self.council.server.meeting(session)

    def query(self, sql: str):
        """Return the first value of a query, to find a row of the demonstration."""
        with self.council.server.office.connect() as connection:
            return connection.exec_driver_sql(sql).scalar()

    def wait(self, seconds: int) -> None:
        self.council.clock.now += seconds * SECOND
        self.settle()

    def settle(self) -> None:
        self.council.server.settle()
        self.council.people.refresh()

    def _visit(self, person: str, page: Page) -> None:
        path = page.path.partition("?")[0] if OUTCOME.search(page.path) else page.path
        self.visited.append((person, path))

    def _next_step(self) -> random.Random:
        """Move the clock, and give this step the same random values in both councils."""
        self.council.clock.now += SECOND // 1000
        seed = f"{self.mark} {self._phase} {len(self.sent)}"
        seed_secrets(seed)
        return random.Random(seed)
