"""Makes a source of each kind, gives its tasks and changes it. Makers return its subject."""

from datetime import date
from io import BytesIO
from types import SimpleNamespace

from msgspec.structs import replace

from hub.app.operations import change_session, create_session
from hub.app.replay import BackgroundReplay
from hub.meeting.base import CommandContext
from hub.meeting.sitting.session import PlanSession
from hub.meeting.sitting.sittings import CloseSitting
from hub.meeting.state.host_state import BodyKind
from office.casework.tasks.giving.operations import give_ready
from office.casework.tasks.giving.sheet import Sheet
from office.casework.tasks.giving.sources import passages_of
from office.casework.tasks.review.hooks import SWEEP
from office.casework.tasks.tables import tasks
from office.decisions.record.life.tables import entered, links
from office.decisions.record.loader import strictly_open_account
from office.decisions.record.resolutions.store import get_or_create_resolution, store_text
from office.decisions.record.resolutions.tables import resolutions
from office.kit.files.content import save_file
from office.kit.tabular.cells import format_value
from office.oversight.ledger.sync import follow
from office.oversight.ledger.tables import promises
from office.oversight.proceedings.drafts import load_draft, submit_draft
from office.oversight.proceedings.papers import Kind, MeetingPaperKey
from office.papers.incoming import book
from office.papers.outgoing import operations as outgoing
from office.papers.outgoing.series import NOTICE, next_number
from office.papers.paperwork.submitting import Typeset
from office.text.official.document import Official, Paragraph
from tests.hub.auth.hall import CLERK
from tests.hub.meeting.hosted import body, hosted
from tests.hub.meeting.sentences import ADMIN, CHAIR, SECRETARY
from tests.office.casework.petitions.likeness.said import raised
from tests.office.oversight.ledger import hall
from tests.office.oversight.supervision.helpers import (
    CONCLUSION,
    form_delegation,
    numbering,
    plan,
    send,
)
from tests.office.sessions.meetings.council import opening

ARTICLES = ("Điều 1. Tán thành báo cáo.", "Điều 2. Giao Sở Y tế sửa 19 trạm trong quý II năm 2098.")
ISSUED_ON = date(2025, 7, 10)


def resolution(shop, notation="119/NQ-HĐND", item="aid", articles=ARTICLES, day=ISSUED_ON):
    """Issue a resolution, or issue it again after its number was annulled."""
    subject = f"resolution:1:{item}"
    locked = Official(kind="", title="", council="", blocks=tuple(map(Paragraph, articles)))
    with shop.change() as tx:
        row = get_or_create_resolution(tx, 1, item)
        paper = outgoing.enter(tx, {"series": "resolution", "title": "Về trạm y tế"}, CLERK)
        outgoing.issue_as_written(tx, paper, notation, day)
        tx.update(outgoing.outgoing, paper, subject=subject)
        tx.update(
            resolutions, row.id, paper=paper, normative=False, effective=day, submitted_on="v"
        )
        words = {"title": "Về trạm y tế", "notation": notation, "day": day, "locked": locked}
        store_text(tx.connection, row.id, basis="v", **words)
    return subject


def later_resolution(shop, notation="130/NQ-HĐND"):
    """Enter a resolution by its number, and return its key."""
    with shop.change() as tx:
        return f"n{tx.insert(entered, title='Về bãi bỏ', notation=notation, day=date(2025, 9, 1))}"


def relate(shop, by, kind="annuls", notation="119/NQ-HĐND", day=None):
    with shop.change() as tx:
        return tx.insert(links, resolution=by, kind=kind, notation=notation, year=2025, day=day)


def promise(shop):
    hall.hold(shop.house.doors.engine)
    follow(shop.house.office, shop.house.doors.settings)
    return f"promise:{shop.house.rows(promises, 'id')[0][0]}"


def at_the_desk(shop, command):
    """Run a secretary's command, such as `RewordPromise`, and let the ledger read it."""
    engine = shop.house.doors.engine
    seen = BackgroundReplay(1).run(engine)
    change_session(engine, 1, seen, CommandContext(SECRETARY, hall.NOW), command)
    follow(shop.house.office, shop.house.doors.settings)


def meeting(shop):
    """Hold a meeting of the Standing Committee, and return its number."""
    planned = hosted(replace(body(last=3), kind=BodyKind.STANDING))
    script = (
        (ADMIN, PlanSession(plan=planned)),
        *opening(planned),
        (CHAIR, CloseSitting(sitting="B1")),
    )

    def tell(ask):
        for person, command in script:
            ask(CommandContext(person, shop.house.now), command)

    return create_session(shop.house.doors.engine, tell).number


def in_meeting(shop, number, command):
    """Run the chair's command, such as `WriteNote`, and return the meeting's notes."""
    engine = shop.house.doors.engine
    seen = BackgroundReplay(number).run(engine)
    change_session(engine, number, seen, CommandContext(CHAIR, shop.house.now), command)
    return list(BackgroundReplay(number).run(engine).meeting.notes.values())


def meeting_notice(shop, number):
    """Issue a meeting's notice of conclusions, and return its id in the register."""
    house = shop.house
    account = strictly_open_account(house.doors.settings, house.office, number)
    pdf = save_file(house.office, house.doors.settings, BytesIO(b"%PDF-1.7"), house.now)
    with shop.change() as tx:
        draft = load_draft(tx.connection, MeetingPaperKey(number, Kind.CONCLUSIONS), account)
        files = Typeset(draft.official({}, (), house.now), draft.series, pdf, pdf)
        paper = submit_draft(tx, draft, files)
        allotment = next_number(tx.connection, draft.issuer.series(NOTICE), shop.today)
        outgoing.number_on_paper(tx, paper, allotment)
        outgoing.issue_scan(tx, paper, pdf)
    return paper


def supervision(shop):
    plan(shop)
    form_delegation(shop)


def conclusion(shop, notation, *demands):
    """Issue the conclusion of `supervision`."""
    lines = (f"{number}. {words}" for number, words in enumerate(demands, 1))
    clerk = shop.house.clerk
    send(clerk, f"{CONCLUSION}/text", text="\n".join(("II. KIẾN NGHỊ", *lines)))
    send(clerk, numbering(CONCLUSION), notation=notation, day=format_value(shop.today))
    return "conclusion:1"


def incoming_paper(shop):
    paper = {"sender": "Bộ Y tế", "title": "Giao Sở Y tế rà soát trạm", "arrived": shop.today}
    with shop.change() as tx:
        return f"document:{book.enter(tx, book.ReceivedPaper(**paper), CLERK)}"


def petition(shop):
    return f"petition:{raised(shop.house.office, 'Đề nghị sửa trạm.', body='Sở Y tế')}"


def give_all(shop, subject):
    """Give the tasks that the split page proposes on the source's own day."""
    with shop.change() as tx:
        passages = passages_of(tx.connection, subject, None)
        assert give_ready(tx, Sheet(tx.connection, passages, passages[0].day))


def decide(shop, task, step, **fields):
    """Send the form of `keep`, `update` or `withdraw`."""
    return send(shop.house.clerk, f"/office/tasks/{task}/decide/{step}", **fields)


def sweep(shop, days=0):
    SWEEP.run(SimpleNamespace(office=shop.house.office, now=shop.house.now + days * 86_400 * 10**6))


def marks(shop):
    return [mark for (mark,) in shop.house.rows(tasks, "source_change")]
