"""The papers that wait, one paper with its signatures, and the check of a file."""

from __future__ import annotations

from functools import lru_cache
from typing import TYPE_CHECKING

from sqlalchemy import func, select

from hub.meeting.base import Refused
from office.kit.apart import apart
from office.kit.changes import change
from office.kit.download import download, make_file
from office.kit.files.content import digest_of, read_kept, send_file
from office.kit.notices import notify
from office.outgoing.flow import State, give_back
from office.outgoing.sending import Delivery, with_delivery
from office.outgoing.tables import outgoing
from office.signing.checking import check_pdf
from office.signing.papers import ISSUERS, on_their_way, paper_of, papers
from office.signing.report import Report
from office.signing.viewing import Layout, layout_of, signed_page
from office.signing.visiting import page, page_with_token, signing_of

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.settings import Settings
    from hub.web.asking import Ask
    from office.signing.papers import Paper

RECENT = 20
REASON = 1000


def every(ask: Ask) -> Response:
    issued = papers(ask, outgoing.c.state == State.ISSUED, most=RECENT)[::-1]
    return page(ask, "list", waiting=on_their_way(ask), issued=issued, unsent=_unsent(ask, issued))


def _unsent(ask: Ask, among: list[Paper]) -> list[int]:
    """Return the issued papers that the visitor has yet to send, the oldest first."""
    ids = [one.row.id for one in among if one.roles & ISSUERS]
    found = select(outgoing.c.id).where(outgoing.c.id.in_(ids), with_delivery(Delivery.UNSENT))
    with ask.site.office.connect() as connection:
        return sorted(connection.scalars(found))


def count(ask: Ask) -> int:
    return sum(paper.may_sign or paper.may_issue for paper in on_their_way(ask))


def one(ask: Ask) -> Response:
    paper = paper_of(ask, ask.path["id"])
    earlier = select(func.count()).where(outgoing.c.id <= paper.row.id)
    with ask.site.office.connect() as connection:
        edition = connection.scalar(earlier.where(outgoing.c.subject == paper.row.subject))
    layout = None if paper.row.by_hand else _layout(ask.site.doors.settings, paper.row.pdf)
    shown = page_with_token if paper.may_sign or paper.may_issue else page
    others = [it for it in on_their_way(ask) if it.may_sign or it.may_issue]
    after = {"following": next(iter(others), None), "unsent": _unsent(ask, [paper])}
    return shown(ask, "paper", paper=paper, edition=edition, layout=layout, **after)


@lru_cache(maxsize=64)
def _layout(settings: Settings, digest: str) -> Layout:
    return apart(Layout, layout_of, read_kept(settings, digest))


def as_pdf(ask: Ask) -> Response:
    row = paper_of(ask, ask.path["id"]).row
    return send_file(ask, row.pdf, f"{row.notation} {row.title}.pdf", inline=True)


def as_picture(ask: Ask) -> Response:
    pdf = signing_of(ask).read(paper_of(ask, ask.path["id"]).row.pdf)
    return download(ask, make_file(signed_page, pdf), "trang-ky.png", inline=True)


def send_back(ask: Ask) -> Response:
    """Ask for the reason, and return the paper with it."""
    paper, reason = paper_of(ask, ask.path["id"]), ask.form.get("reason", "")[:REASON]
    if not paper.may_return:
        raise Refused("signing.not_your_turn", title=paper.row.title)
    if not ask.form:
        return page(ask, "return", paper=paper, typed="", longest=REASON)
    try:
        with change(ask.site.office, ask.by, ask.now) as c:
            give_back(c, paper.row.id, reason)
            if paper.row.owner != paper.person:
                facts = {"link": paper.path, "title": paper.row.title}
                notify(c.connection, paper.row.owner, "signing.notice_returned", c.now, **facts)
    except Refused as refusal:
        return page(ask, "return", paper=paper, typed=reason, longest=REASON, refusal=refusal)
    return ask.go(paper.path)


def check_own(ask: Ask) -> Response:
    row = paper_of(ask, ask.path["id"]).row
    return _checked(ask, row.title, signing_of(ask).read(row.pdf))


def check_any(ask: Ask) -> Response:
    if ask.upload and ask.upload.content:
        return _checked(ask, ask.upload.name, ask.upload.content)
    return page(ask, "check", report=None, refusal=Refused("signing.no_pdf") if ask.form else None)


def _checked(ask: Ask, name: str, pdf: bytes) -> Response:
    report = apart(Report, check_pdf, pdf, ask.site.doors.settings)
    own = select(outgoing.c.notation).filter_by(pdf=digest_of([pdf]), by_hand=False)
    with ask.site.office.connect() as connection:
        annulled = connection.scalar(own.filter_by(state=State.ANNULLED))
    return page(ask, "check", report=report, name=name, annulled=annulled)
