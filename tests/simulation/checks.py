"""The invariants that take more than one page to check. `Council` checks single pages."""

import re
from collections import Counter
from collections.abc import Iterator
from contextlib import redirect_stderr, redirect_stdout
from io import StringIO
from itertools import count
from typing import NamedTuple

from sqlalchemy import Executable, select, text

from hub.auth.service import Door
from nghitruong.__main__ import main
from office.administration.admin.health.findings import Status
from office.administration.admin.health.runner import check_site
from office.casework.tasks.store import COUNTED
from office.casework.tasks.tables import tasks
from office.casework.tasks.views.conditions import WAITING
from office.kit.jobs.tables import jobs
from office.kit.notices.tables import mailbox, notice
from office.planning.invitations.tables import invitations
from office.sessions.documents.tables import documents, versions
from tests.simulation.ability import check_unattended
from tests.simulation.agreement import check_agreement, check_mail
from tests.simulation.council import Council, announced_count, list_total, opens
from tests.simulation.leavers import check_leavers
from tests.simulation.mentions import check_receipts
from tests.simulation.people import CITIZEN, DEPARTMENT, LEAVER, STAFF, UNLISTED, Person
from tests.support.form_walk import Page, kind_of

TODOS = "//main//ul[contains(@class, 'rows')]//a[not(contains(@class, 'key'))]"
ADDRESSES = select(mailbox.c.address, mailbox.c.person).union(
    select(invitations.c.address, invitations.c.person).where(~invitations.c.by_link)
)
WORKERS = (*STAFF, "committee head", "deputy", "specialist", UNLISTED, LEAVER)
MAILED_LINKS = 20  # that are opened after one step
SENT_TO_DELEGATES = "Gửi đại biểu, đã xong"


class Work(NamedTuple):
    """One kind of work that waits for somebody inside the council."""

    name: str
    register: str  # the path of its list, and of its rows below that
    rows: Executable  # their ids, each with its owner if it has one
    queue: str = ""  # the page that takes these rows in turn, if they are not in a list


def _in_state(table: str, *states: str) -> Executable:
    return text(f"SELECT id FROM {table} WHERE state IN ({', '.join(map(repr, states))})")


_TASKS, _PETITIONS = select(tasks.c.id, tasks.c.owner).where(COUNTED), "/office/petitions"
_UNSENT = text(
    "SELECT id FROM petition WHERE state = 'classified' AND id NOT IN"
    " (SELECT petition FROM petition_transfer_line line JOIN outgoing_paper paper"
    " ON paper.id = line.transfer WHERE paper.state NOT IN ('issued', 'annulled', 'returned'))"
)
WORK = (
    Work("a task's report", "/office/tasks", _TASKS.where(WAITING["report"])),
    Work("a request for time", "/office/tasks", _TASKS.where(WAITING["extension"])),
    Work("a new petition", _PETITIONS, _in_state("petition", "received"), "/triage"),
    Work("an unsent petition", _PETITIONS, _UNSENT, "/sending"),
    Work("a petition's answer", _PETITIONS, _in_state("petition", "answered"), "/evaluation"),
    Work("a letter", "/office/letters", _in_state("letter", "received", "answered")),
    Work("an answer to a citizen", "/office/feedback", _in_state("feedback_case", "reviewing")),
    Work("a request about data", "/office/erasure", _in_state("erasure_request", "waiting")),
    Work("an incoming document", "/office/incoming", _in_state("incoming_paper", "new")),
)


class Messages:
    """Opens the links of new notices and mails, as those who got them."""

    def __init__(self, council: Council) -> None:
        self._council, self._last = council, 0
        self._stopped: set[tuple[str, int]] = set()  # mails that an administrator did not want

    def check(self) -> None:
        self._check_notices()
        self._check_mails()
        self._check_delivery()

    def _check_notices(self) -> None:
        council, tried = self._council, set()
        with council.server.office.connect() as connection:
            rows = connection.execute(select(notice).where(notice.c.id > self._last)).all()
        for row in rows:
            self._last = max(self._last, row.id)
            person = council.people.present.get(row.person)
            if person and row.link and (person.kind, row.link) not in tried:
                tried.add((person.kind, row.link))
                council.follow_message(person, row.link, f"the notice {row.key}")

    def _check_mails(self) -> None:
        council, links = self._council, {}
        with council.server.office.connect() as connection:
            pairs = connection.execute(ADDRESSES).all()
        owners, users = dict(pairs), Counter(address for address, _ in pairs)
        while not council.server.postbox.mails.empty():
            mail = council.server.postbox.mails.get()
            words = f"{mail['Subject']} {mail.get_body(('plain',)).get_content()}"
            check_mail(council, mail)
            address = mail["To"].addresses[0].addr_spec
            owner = council.people.present.get(owners.get(address))
            for mark, reason in council.secrets.leaked(words, "/office/" if owner else ""):
                council.report(f"leak: {reason} in a mail", f"{mail['To']} reads {mark}: {words}")
            # Nothing tells whom a shared address is for, and a test mail has somebody else's links.
            if users[address] > 1 or mail["Subject"].startswith("Gửi thử"):
                continue
            for person, link in self._links_in(words, owner):
                kind = link if person.role == DEPARTMENT else kind_of(link)
                links.setdefault((person.kind, kind), (person, link))
        for person, link in list(links.values())[:MAILED_LINKS]:
            council.follow_message(person, link, "a mail")

    def _links_in(self, words: str, owner: Person | None) -> Iterator[tuple[Person, str]]:
        """Yield a mail's links to the office and the portal, each with who would open it."""
        server, present = self._council.server, self._council.people.present
        readers = {
            server.origin: owner or present[DEPARTMENT],
            server.settings.portal_url: present[CITIZEN],
        }
        for origin, person in readers.items():
            for link in re.findall(rf"{re.escape(origin)}(/[^\s>#]*)", words):
                yield person, link

    def _check_delivery(self) -> None:
        """A notice that is due has been mailed, or will be tried again, or Health says why not."""
        server = self._council.server
        late = select(notice).where(notice.c.mail_at <= server.clock.now)
        stopped = select(jobs.c.args).filter_by(kind="notices.mail", state="cancelled")
        retry = select(jobs).where(
            jobs.c.kind == "notices.mail", jobs.c.attempts > 0, jobs.c.due_at > 0
        )
        with server.office.connect() as connection:
            rows, is_retried = connection.execute(late).all(), connection.execute(retry).first()
            self._stopped |= {(it["person"], it["at"]) for it in connection.scalars(stopped)}
        row = next((it for it in rows if (it.person, it.mail_at) not in self._stopped), None)
        if row is None or (is_retried and not server.postbox.refusing):
            return
        findings = check_site(server.site, "vi", {"mail"})["mail"]
        if all(finding.status is Status.OK for finding in findings):
            detail = f"{row.key} for {row.person} is not mailed, and Health calls the mail good"
            self._council.report("undelivered: a notice", detail)


def audit(council: Council, *, verifies: bool = True) -> None:
    """Check the whole council. This takes a few seconds, most of them to verify the record."""
    check_work(council)
    check_readiness(council)
    check_receipts(council)
    check_leavers(council)
    check_unattended(council)
    check_agreement(council)
    for mark, reason, table in council.secrets.stored(council.server.office):
        council.report(f"leak: {reason} in the table {table}", mark)
    if verifies:
        verify_record(council)
    council.report_errors()


def verify_record(council: Council) -> None:
    output = StringIO()
    with redirect_stdout(output), redirect_stderr(output):
        status = main(["verify", "--data", str(council.server.settings.data_dir)])
    if status:
        council.report("failed: nghitruong verify", output.getvalue())


def check_work(council: Council) -> None:
    """Each open piece of work is on somebody's Today, or in a list that a to-do there opens."""
    with council.server.office.connect() as connection:
        rows = [(work, *row) for work in WORK for row in connection.execute(work.rows)]
    unseen: dict[str, Work] = {}
    for work, id, *owner in rows:
        is_left = owner and owner[0] not in council.people.present
        name = f"{work.name}, of a closed account" if is_left else work.name
        if not (owner and _is_awaited_without_password(council, owner[0])):
            unseen[f"{work.register}/{id}"] = work._replace(name=name)
    people = council.people.with_role(*WORKERS)
    for person in people:
        if unseen and Door.DESK in person.doors:
            _discard_seen(council, person, unseen)
    for path, work in unseen.items():
        if opens(council.open(people[0], work.register)):  # its module may be switched off
            council.report(f"unseen work: {work.name}", f"{path} is on nobody's Today")


def _is_awaited_without_password(council: Council, owner: str) -> bool:
    """Whether somebody has only a PIN, and the administrator's Today leads to their account."""
    person = council.people.present.get(owner)
    if person is None or Door.DESK in person.doors:
        return False
    today = council.open(council.people.with_role("administrator")[0], "/office")
    return f"/office/people/{owner}" in (link.partition("?")[0] for link in today.links(TODOS))


def _discard_seen(council: Council, person: Person, unseen: dict[str, Work]) -> None:
    today = council.open(person, "/office")
    for link, anchor in today.links(TODOS).items():
        rows = [path for path, it in unseen.items() if link.startswith(it.register + it.queue)]
        if not rows or (page := council.follow(person, today, link)) is None:
            continue
        # Such a to-do leads to the first of its rows, and to the next when that is done.
        leads_on = (announced_count(anchor) or 0) > 1 and re.search(r"/\d+", link)
        shown = f"{link} {' '.join(_rows_of(council, person, page))} "
        for path in rows:
            if unseen[path].queue or leads_on or re.search(rf"{path}\b", shown):
                del unseen[path]


def _rows_of(council: Council, person: Person, page: Page) -> Iterator[str]:
    for number in count(2):
        yield from page.links("//main//a")
        following = next((link for link in page.links() if f"page={number}" in link), None)
        if not following or not list_total(page):
            return
        page = council.open(person, following)


def check_readiness(council: Council) -> None:
    """A draft that is called sent to the delegates opens for those who will vote on it."""
    query = select(documents, versions.c.id.label("version")).join(versions)
    query = query.where(documents.c.kind == "draft_resolution", versions.c.state == "issued")
    with council.server.office.connect() as connection:
        drafts = {row.id: row for row in connection.execute(query.order_by(versions.c.number))}
    present = council.people.present
    for draft in drafts.values():
        if draft.session not in council.server.schedule.outlines or not draft.item:
            continue
        meeting = council.server.meeting(draft.session)
        voters = [present[id] for id, it in meeting.people.items() if it.mandate and id in present]
        tried = voters[:: len(voters) // (1 if draft.to_all else 8) or 1]
        path = f"/shelf/versions/{draft.version}"
        refused = [voter for voter in tried if not opens(council.open(voter, path))]
        for voter in tried[:1]:  # opening it looks for marks that have leaked
            council.open(voter, f"/shelf/brief?session={draft.session}&item={draft.item}")
        item = f"/office/sessions/{draft.session}/documents/items/{draft.item}"
        clerk = council.people.with_role(*STAFF)[0]
        if refused and SENT_TO_DELEGATES in council.open(clerk, item).words():
            detail = f"{item} says “{SENT_TO_DELEGATES}”, but {refused[0]} cannot open {path}"
            council.report("not ready: a draft for a vote", detail)
