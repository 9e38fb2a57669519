"""Ties the embankment, the resettlement and the doctors to their petitions."""

from sqlalchemy import select

from hub.web.users import Site
from nghitruong.demo.office.registers import CLERK
from office.casework.petitions.tables import petitions
from office.kit.changes import change
from office.kit.jobs import enqueue
from office.oversight.ledger.suggestions import Link
from office.oversight.ledger.sync import FOLLOW
from office.oversight.ledger.tables import links

# A question's topic, and how its petitions begin. The newest ones are left for the visitor to tie.
TAKEN_UP = {
    "Kè sông Trầm": ("Đề nghị sớm thi công trở lại kè",),
    "Khu tái định cư Ưu Lộc": ("42 hộ vùng sạt lở",),
    "Thiếu bác sĩ tại trạm y tế xã": (
        "Trạm y tế xã không có bác sĩ",
        "Trạm y tế xã chưa có bác sĩ",
    ),
}
RECORDED = ("tái định cư", "i35", "2")  # words of a promise, its resolution and the article


def add_demo_links(site: Site) -> None:
    session, told = site.sessions.current(), site.at_hand().questioning
    words, item, article = RECORDED
    with change(site.office, CLERK, site.now()) as tx:
        results = [
            Link(f"{session}:{question.id}", petition)
            for question in told.questions.values()
            for start in TAKEN_UP.get(question.topic, ())
            for petition in tx.connection.scalars(
                select(petitions.c.id).where(petitions.c.text.startswith(start))
            )
        ]
        promises = (promise for promise in told.promises.values() if words in promise.wording.text)
        results += [
            Link(f"{session}:{promise.id}", None, f"{session}:{item}", article)
            for promise in promises
        ]
        for link in results:
            tx.insert(links, **link._asdict(), agreed=True)
        enqueue(tx.connection, FOLLOW)
