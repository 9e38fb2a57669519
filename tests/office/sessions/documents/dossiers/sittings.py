"""A session with papers to file, and what the tests read from its pages."""

import re
from html import unescape

from sqlalchemy import select

from hub.meeting.kinds import ItemKind
from hub.meeting.sitting.session import Plan
from hub.meeting.state.meeting import Item
from hub.settings import Settings
from office.kit.jobs import JobKind
from office.kit.jobs.tables import ACTIVE, jobs
from office.kit.jobs.worker import Worker
from office.sessions.documents.tables import versions
from tests.hub.meeting.sentences import plan
from tests.office.secretariat import ONE, Visitor
from tests.office.sessions.documents.papers import Papers
from tests.support.servers import wait_until

LIST = f"{ONE}/documents"
PAGE = ("Điều 1. Mức hỗ trợ",)  # drawing pages is what these tests would spend their time on


def programme() -> Plan:
    titles = (
        (ItemKind.OPENING, "Khai mạc"),
        (ItemKind.REPORT, "Báo cáo kinh tế - xã hội năm 2026"),
        (ItemKind.DRAFT_RESOLUTION, "Nghị quyết về mức hỗ trợ khôi phục sản xuất sau bão, lũ"),
        (ItemKind.SUBMISSION, "Tờ trình về khu vực phòng thủ"),
    )
    items = (
        Item(id=str(number), title=title, kind=kind, sitting="B1")
        for number, (kind, title) in enumerate(titles, 1)
    )
    return plan(items=tuple(items))


def states(papers: Papers) -> list[str]:
    with papers.office.connect() as connection:
        return list(connection.scalars(select(versions.c.state).order_by(versions.c.id)))


def rows(visitor: Visitor, query: str = "") -> list[int]:
    """Return the versions on the list."""
    visitor.open(LIST + query)
    return [int(id) for id in re.findall(r'name="row" value="(\d+)"', visitor.page)]


def gold(visitor: Visitor) -> str:
    """Return where the page's gold link leads."""
    return unescape(re.findall(r'class="key gold" href="(.*?)"', visitor.page)[0])


def shelf(visitor: Visitor) -> dict:
    return visitor.browser.get("/shelf").json()


def on_tablet(visitor: Visitor) -> list[int]:
    return sorted(one["id"] for it in shelf(visitor)["documents"] for one in it["versions"])


def work_off(papers: Papers, kind: JobKind, settings: Settings | None = None) -> None:
    """Run the jobs of a kind here, or wait for the hub's own worker if that was quicker."""
    worker = Worker(papers.office, settings or papers.settings, [kind])
    active = (
        select(jobs.c.id).filter_by(kind=kind.name, periodic=None).where(jobs.c.state.in_(ACTIVE))
    )

    def is_done() -> bool:
        worker.run_due()
        with papers.office.connect() as connection:
            return connection.scalar(active) is None

    wait_until(is_done, 90)
