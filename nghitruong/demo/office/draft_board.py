"""Three drafts on the session's board, and an approved proposal that waits for its session."""

from datetime import timedelta

from hub.clock import localtime
from hub.web.users import Site
from nghitruong.demo.office.registers import CLERK
from nghitruong.demo.office.resolution_life import PROPOSAL
from nghitruong.demo.texts import read_text
from office.kit.changes import change
from office.oversight.draft_board import operations
from office.oversight.draft_board.agenda import take_items
from office.oversight.draft_board.rules import Kind
from office.sessions.session.importing.appraisers import save_appraisers
from office.sessions.session.reading import read_session
from office.sessions.session.reading.commands import plan_of

ITEMS = ("i38", "i44", "i47")


def add_demo_drafts(site: Site) -> None:
    session, today = site.sessions.current() or 1, localtime(site.now()).date()
    read = read_session(read_text("council.json").encode()).plan
    save_appraisers(site.office, session, read, plan_of(read))
    with change(site.office, CLERK, site.now()) as tx:
        take_items(tx, session, site.at_hand(), ITEMS, today)
        registration = operations.Registration(
            title=PROPOSAL,
            kind=Kind.NORMATIVE,
            submitter="UBND tỉnh",
            committee="Ban Văn hóa - Xã hội",
            registered_on=today - timedelta(days=50),
            registered_by="Văn bản đề nghị số 350/UBND-TH",
        )
        operations.register(
            tx,
            registration,
            approved=True,
            decided_on=today - timedelta(days=35),
            decided_by="Thông báo số 41/TB-TTHĐND",
        )
