"""A dozen recent reports in one commune, at every step, after thirteen months of earlier ones."""

from __future__ import annotations

import csv
from datetime import timedelta
from pathlib import Path
from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.auth.audit import By
from hub.auth.doors import DAY
from office.feedback import identity, records, resolving, routing, switches
from office.feedback.demo_past import add_past, centre_of
from office.feedback.demo_pictures import picture
from office.feedback.receiving import CITIZEN, Report, add_photos, receive
from office.feedback.tables import photos
from office.kit.changes import change
from office.kit.files.content import save_file
from office.petitions.directory import Directory
from office.places.tables import communes
from office.registers.demo import CLERK
from office.tasks.assigning import Body
from office.units.demo import ASSISTANT

if TYPE_CHECKING:
    from hub.web.visit import Site
    from office.kit.changes import Change

Line = dict[str, str]
HOME = "Ưu Lộc"
ANSWERED = ("reviewing", "answered", "confirmed", "reopened")


def add_demo_feedback(site: Site) -> None:
    with change(site.office, CLERK, site.now()) as c:
        switches.save(c, switches.Switches(takes_reports=True, text_number="0900001022"))
        add_past(c)
    lines = csv.DictReader(Path(__file__).with_name("demo.csv").read_text("utf-8").splitlines())
    for number, line in enumerate(lines):
        at = site.now() - int(line["ago"]) * DAY
        case = _receive(site, line, number, at)
        if line["body"]:
            with change(site.office, CLERK, at) as c:
                _screen(c, case, line)
        if line["upto"] in ANSWERED:
            _answer(site, case, line, at + 3 * DAY)


def _photo(site: Site, line: Line, *, mended: bool) -> tuple[str]:
    drawn = picture(line["kind"], mended=mended)
    return (save_file(site.office, site.doors.settings, drawn, site.now()),)


def _receive(site: Site, line: Line, number: int, at: int) -> int:
    before = _photo(site, line, mended=False)
    with change(site.office, CITIZEN, at) as c:
        home = c.connection.scalars(select(communes.c.id).filter_by(name=HOME)).one()
        lat, lon = centre_of(home)
        report = Report(
            key=identity.key_of(site.doors.settings).digest("demo", bytes([number])).hex(),
            kind=line["kind"],
            commune=home,
            place=f"xã {HOME}",
            village=line["village"],
            at=(lat + (number % 4 - 1.5) * 0.0012, lon + (number % 3) * number * 0.0002),
            said=line["said"],
            contact=identity.Contact(phone=f"09000000{number:02}" if number % 2 else ""),
            photos=before,
        )
        return int(receive(c, identity.key_of(site.doors.settings), report)["id"])


def _screen(c: Change, case: int, line: Line) -> None:
    records.amend(c, case, title=line["title"], text=line["said"], public=True)
    records.amend(c, case, public_place=line["kind"] == "road")
    _pass_photos(c, case)
    routing.route(c, case, Body(**Directory(c.connection).body(line["body"])))
    if line["upto"] == "asking":
        routing.ask(c, case, "Đèn tắt từ cột số mấy đến cột số mấy?")
    if line["upto"] == "extension":
        until = records.today_of(c) + timedelta(days=35)
        resolving.ask_extension(c, case, until, "Chờ vốn dự phòng để nâng mặt tràn.")


def _answer(site: Site, case: int, line: Line, at: int) -> None:
    after = _photo(site, line, mended=True)
    with change(
        site.office, By(ASSISTANT.person, "") if "Y tế" in line["body"] else CLERK, at
    ) as c:
        answer = resolving.draft(c, case, line["answer"], team="Tổ hạ tầng")
        add_photos(c, case, after, answer=answer, metres=4)
        resolving.send(c, answer)
    if line["upto"] == "reviewing":
        return
    with change(site.office, CLERK, at) as c:
        _pass_photos(c, case)
        resolving.publish(c, case)
    with change(site.office, CITIZEN, at + DAY) as c:
        if line["upto"] == "confirmed":
            resolving.confirm(c, case, 5)
        if line["upto"] == "reopened":
            resolving.object_to(c, case, "partly", "Đoạn phía cổng phụ vẫn như cũ.")


def _pass_photos(c: Change, case: int) -> None:
    """The drawings show nobody."""
    c.connection.execute(photos.update().filter_by(feedback=case).values(covered=photos.c.file))
