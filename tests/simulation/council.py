"""A running council: it carries out steps, and checks every page and answer on the way."""

import re
from collections import Counter, deque
from pathlib import Path

from sqlalchemy import text

from hub.auth.service import Door
from tests.form_walk import Page, kind_of
from tests.office.admin.audit.rights import RightsWatch
from tests.simulation import offers, shared_browser
from tests.simulation.marks import Secrets
from tests.simulation.people import CITIZEN, DEPARTMENT, LEAVER, UNLISTED, People, Person
from tests.simulation.routes import NOT_OPENED, route_of
from tests.simulation.server import Clock, Server
from tests.simulation.steps import Fault, Sending, Step
from tests.startup import error_log

MAX_REDIRECTS = 5
SIGN_IN = re.compile(r"/(sign-in|pair)")
REFUSAL = re.compile(r"(refus|error)(?!\w*=0?(&|$))")  # in an address, unless it counts none
RECEIPT_CODE = "//*[@id='receipt-code'] | //p[@class='code']"
OLD_NOTICE, NOTICE_CLOSED = re.compile(r"/office/notices/\d+"), "/office/notices?closed"
MODULE_OFF = "thuộc một phân hệ đang tắt"  # its notices are hidden until it is on again
SUSPENDED = "của ông/bà đang tạm đình chỉ"
SHARED_LINK = r"(/(?:answer|case|invitation|task)/[\w-]{30,})"
LIST_TOTAL = re.compile(r"\d–[\d.]+ trong ([\d.]+)")
OUR_FRAME = re.compile(r'File ".*?/((?:office|hub|portal|db)/.*?)", line \d+, in (\w+)')
# A test mail is tried only once, and its page shows the mail server's answer.
GIVEN_UP_MAIL = re.compile(r"\.(trial|trying)\) is given up: notices\.mail_refused")
NUMBER = re.compile(r"(?<![\w/.-])\d+(?![\w/.-])")


class Council:
    def __init__(self, data: Path, errors: Path) -> None:
        self.clock = Clock()
        self.server = Server(data, self.clock)
        self.people = People(self.server)
        self.secrets = Secrets()
        self.rights = RightsWatch()
        self.faults: dict[str, Fault] = {}  # the first of each title
        self.accepted: Counter[str] = Counter()  # by route
        self.delivered: deque[tuple[Person, Page]] = deque(maxlen=50)  # what messages have led to
        self._errors = errors

    def report(self, title: str, detail: str, person: Person | None = None, **seen: str) -> None:
        fault = Fault(title=title, detail=detail, person=person.id if person else "", **seen)
        self.faults.setdefault(title, fault)

    def report_errors(self, person: Person | None = None, **seen: str) -> None:
        """Report what was logged since the last call."""
        for error in error_log.take(self._errors):
            if self.server.postbox.refusing and GIVEN_UP_MAIL.search(error.summary):
                continue
            place = OUR_FRAME.findall(error.details)
            summary = re.sub(r"\d+|'[^']*'", "…", error.summary)[:120]
            where = " in {} {}".format(*place[-1]) if place else ""
            self.report(f"failed: {summary}{where}", error.details, person, **seen)

    def report_unlogged(self, operation: str, by: str = "") -> None:
        """Report the rights that have changed without an entry that names who changed them."""
        if unlogged := self.rights.unlogged(self.server.site, by):
            self.report(f"not in the audit log: {operation}", f"{by} changes {unlogged[:10]}")

    def route(self, person: Person, path: str) -> str:
        return route_of(path, is_portal=person.role == CITIZEN)

    def open(self, person: Person, path: str) -> Page:
        """Open a page, with its redirects. It may be refused, but must not fail or leak."""
        self.people.keep_signed_in(person)
        page = self.land(person, Page(person.browser.get(path)))
        if person.doors and SIGN_IN.match(page.path):  # somebody has signed the device out
            person.signed_in_at = 0
            self.people.keep_signed_in(person)
            page = self.land(person, Page(person.browser.get(path)))
        self._check(person, page, page=path)
        return page

    def land(self, person: Person, page: Page) -> Page:
        for _ in range(MAX_REDIRECTS):
            target = page.response.next_request
            if target is None or target.url.netloc != page.response.url.netloc:
                break
            page = Page(person.browser.get(target.url))
        return page

    def _check(self, person: Person, shown: Page, **seen: str) -> None:
        route = self.route(person, shown.path) or kind_of(shown.path)
        if shown.status >= 500:
            self.report(f"failed: {shown.status} at {route}", shown.words(), person, **seen)
        self.report_errors(person, **seen)
        is_outsider = not person.doors or person.role in ("official", "guest")
        for mark, reason in self.secrets.leaked(shown.text, "" if is_outsider else shown.path):
            if mark not in shown.path:  # a search repeats its question
                detail = f"{person} reads {mark} at {shown.path}"
                self.report(f"leak: {reason} at {route}", detail, person, **seen)

    def follow(self, person: Person, source: Page, link: str) -> Page | None:
        """Open a page's link, and return what it leads to unless that is a fault."""
        if NOT_OPENED.match(link) or source.path.startswith("/join/"):  # it offers the sign-in
            return None
        target = self.open(person, link)
        if not _mismatch(source, link, target):
            return target
        source = self.open(person, source.path)  # things may have changed since it was drawn
        target = self.open(person, link)
        if link in source.links() and (mismatch := _mismatch(source, link, target)):
            names = (self.route(person, path) or kind_of(path) for path in (source.path, link))
            who = _handicap(person) if person.role in (LEAVER, UNLISTED) else ""
            title = "{}{}: from {} to {}".format(mismatch, who, *names)
            label = " ".join(source.links()[link].text_content().split())[:80]
            shown = target.words("//*[@class='pager']" if opens(target) else "//main")[:200]
            detail = f"{person} follows “{label}” on {source.path} to {link}, and reads: {shown}"
            self.report(title, detail, person, page=source.path, link=link)
        return target if opens(target) else None

    def follow_message(self, person: Person, link: str, about: str) -> None:
        """Open the link of a notice or a mail, which must work for the person who got it."""
        if NOT_OPENED.match(link):
            return
        if opens(page := self.open(person, link)):
            person.mailed.append(link)
            self.delivered.append((person, page))
        elif about != "a mail" and self._cannot_read_notices(person):
            return
        elif not _is_explained(page, is_mail=about == "a mail"):
            route = self.route(person, link) or kind_of(link)
            title = f"dead link{_handicap(person)}: from {about} to {route}"
            self.report(title, f"{person} gets {link}: {page.status} {page.words()[:200]}")

    def _cannot_read_notices(self, person: Person) -> bool:
        """Return whether a suspension closes the person's inbox, so that its notices wait."""
        return SUSPENDED in self.open(person, "/my/notices").words()

    def send_all(self, step: Step) -> None:
        """Send a recorded step's forms, as far as its person is still offered them."""
        if person := self.people.present.get(step.person):
            page = self.open(person, step.page)
            for sending in step.sendings if opens(page) else ():
                page = self.send(step, page, sending) or page

    def send(self, step: Step, page: Page, sending: Sending) -> Page | None:
        """Send a form that the page offers. Return the page that answers it."""
        person = self.people.present[step.person]
        if (offer := offers.find_offer(page, sending)) is None:
            return None
        route = self.route(person, sending.action)
        self.secrets.note_typed(step.number, self.clock.now, sending.values)
        shared_browser.try_as_colleague(self, step, page, offer, sending)
        answer = offers.send(person, page, offer, sending)
        if answer.status >= 500:
            self.report(f"failed: {answer.status} at {route}", f"{person}: {answer.words()[:200]}")
        self.report_errors()
        if is_accepted(answer):
            self.accepted[route] += 1
            self.secrets.follow(step.number, route, sending.action, sending.values)
        landed = self.land(person, answer)
        if landed is not answer:
            self._check(person, landed)
            if landed.status > 400:  # a form may lead to its refusal
                detail = f"{person} is led to {landed.path}: {landed.status} {landed.words()[:200]}"
                self.report(f"dead link: from the form {route}", detail)
        if person.role == CITIZEN and (code := landed.words(RECEIPT_CODE)):
            self.secrets.hide_sender(step.number)
            self.secrets.receipts.setdefault(code, step.number)
        for link in re.findall(re.escape(self.server.origin) + SHARED_LINK, landed.text):
            if person.doors:  # a clerk passes it on
                self.follow_message(self.people.present[DEPARTMENT], link, f"the form {route}")
        return landed

    def last_ids(self) -> dict[str, int]:
        with self.server.office.connect() as connection:
            return dict(connection.execute(text("SELECT name, seq FROM sqlite_sequence")).all())

    def restore_ids(self, last_ids: dict[str, int]) -> None:
        with self.server.office.begin() as connection:
            for name, last in (self.last_ids() | last_ids).items():
                row = {"name": name, "last": last}
                connection.execute(text("DELETE FROM sqlite_sequence WHERE name = :name"), row)
                connection.execute(text("INSERT INTO sqlite_sequence VALUES (:name, :last)"), row)


def _is_explained(refusal: Page, *, is_mail: bool) -> bool:
    """Return whether a message's link may be refused in this way.

    A notice's link is tried when the notice is made. Its matter may be gone when it is mailed.
    """
    has_moved_on = refusal.status == 400 and refusal.path.startswith("/office/")
    is_gone = refusal.path == NOTICE_CLOSED or has_moved_on
    return is_gone if is_mail else MODULE_OFF in refusal.words()


def _handicap(person: Person) -> str:
    if person.role in (LEAVER, UNLISTED):
        return f" for the {person.role}"
    return " with a PIN" if person.doors == (Door.SEAT,) else ""


def opens(page: Page) -> bool:
    """Return whether a page is there for this person. A refusal with a way on counts."""
    has_way_on = page.status == 400 and page.tree.xpath("//main//form[@method='post']")
    is_turned_away = SIGN_IN.match(page.path) or page.path == NOTICE_CLOSED
    return bool(page.status < 400 or has_way_on) and not is_turned_away


def is_accepted(answer: Page) -> bool:
    location = answer.response.headers.get("location", "")
    is_refused = SIGN_IN.match(location) or REFUSAL.search(location)
    return answer.status < 400 and not is_refused and not has_errors(answer)


def has_errors(page: Page) -> bool:
    return bool(page.tree.xpath("//*[@aria-invalid='true']"))


def list_total(page: Page) -> int | None:
    """Return how many rows a list says that it has."""
    found = LIST_TOTAL.search(page.words("//*[@class='pager']"))
    return int(found[1].replace(".", "")) if found else None


def announced_count(anchor) -> int | None:
    """Return the number on a tab or at the start of a to-do, if there is exactly one."""
    if anchor.xpath("*[@class='what']"):
        words = anchor.xpath("*[@class='what']/b/text() | *[@class='what']/text()")
    else:
        words = anchor.xpath("b[last()][not(following-sibling::node())]/text()")
    numbers = NUMBER.findall(" ".join(words))
    return int(numbers[0]) if len(numbers) == 1 else None


def _mismatch(source: Page, link: str, target: Page) -> str:
    if not opens(target):  # a notice outlives its matter, and then says so
        is_old_notice = OLD_NOTICE.match(link) and target.path == NOTICE_CLOSED
        return "" if is_old_notice else "dead link"
    counts = announced_count(source.links()[link]), list_total(target)
    return "wrong count" if "?" in link and None not in counts and len(set(counts)) > 1 else ""
