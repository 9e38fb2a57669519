"""A dozen recent reports in one commune, at every step, after thirteen months of earlier ones."""

import csv
from datetime import timedelta
from pathlib import Path

from sqlalchemy import select

from hub.auth.audit import ActingUser
from hub.auth.service import DAY
from hub.web.users import Site
from nghitruong.demo.office.feedback_past import add_past, centre_of
from nghitruong.demo.office.feedback_pictures import picture
from nghitruong.demo.office.registers import CLERK
from nghitruong.demo.office.units import ASSISTANT
from office.casework.feedback import additions, answers, dispatch, identity, store, switches
from office.casework.feedback.intake import CITIZEN, Report, add_photos, receive
from office.casework.feedback.tables import photos
from office.casework.petitions.directory import Directory
from office.council.places.tables import communes
from office.kit.changes import Change, change
from office.kit.files.content import save_file
from office.kit.rights.bodies import Body

Line = dict[str, str]
HOME = "Ưu Lộc"
ADDED = "Sáng nay nước lại tràn qua đường. Bố tôi, Trần Văn Bảy, bị tai biến, không ra trạm được."
ANSWERED = ("reviewing", "answered", "confirmed", "reopened")


def add_demo_feedback(site: Site) -> None:
    with change(site.office, CLERK, site.now()) as tx:
        switches.save(tx, switches.Switches(takes_reports=True, text_number="0900001022"))
        add_past(tx)
    lines = csv.DictReader(Path(__file__).with_suffix(".csv").read_text("utf-8").splitlines())
    for number, line in enumerate(lines):
        at = site.now() - int(line["ago"]) * DAY
        case = _receive(site, line, number, at)
        if line["body"]:
            with change(site.office, CLERK, at) as tx:
                _screen(tx, case, line)
        if line["upto"] == "extension":
            with change(site.office, CITIZEN, site.now()) as tx:
                additions.add(tx, case, ADDED)
        if line["upto"] in ANSWERED:
            _answer(site, case, line, at + 3 * DAY)


def _photo(site: Site, line: Line, *, mended: bool) -> tuple[str]:
    drawn = picture(line["kind"], mended=mended)
    return (save_file(site.office, site.auth.settings, drawn, site.now()),)


def _receive(site: Site, line: Line, number: int, at: int) -> int:
    before = _photo(site, line, mended=False)
    with change(site.office, CITIZEN, at) as tx:
        home = tx.connection.scalars(select(communes.c.id).filter_by(name=HOME)).one()
        lat, lon = centre_of(home)
        report = Report(
            key=identity.key_of(site.auth.settings).digest("demo", bytes([number])).hex(),
            kind=line["kind"],
            commune=home,
            place=f"xã {HOME}",
            village=line["village"],
            at=(lat + (number % 4 - 1.5) * 0.0012, lon + (number % 3) * number * 0.0002),
            said=line["said"],
            contact=identity.Contact(phone=f"09000000{number:02}" if number % 2 else ""),
            photos=before,
        )
        return receive(tx, identity.key_of(site.auth.settings), report).id


def _screen(tx: Change, case: int, line: Line) -> None:
    store.amend(tx, case, title=line["title"], text=line["said"], public=True)
    store.amend(tx, case, public_place=line["kind"] == "road")
    _pass_photos(tx, case)
    dispatch.route(tx, case, Body(**Directory(tx.connection).body(line["body"])))
    if line["upto"] == "asking":
        dispatch.ask(tx, case, "Đèn tắt từ cột số mấy đến cột số mấy?")
    if line["upto"] == "extension":
        until = store.today_of(tx) + timedelta(days=35)
        answers.ask_extension(tx, case, until, "Chờ vốn dự phòng để nâng mặt tràn.")


def _answer(site: Site, case: int, line: Line, at: int) -> None:
    after = _photo(site, line, mended=True)
    with change(
        site.office, ActingUser(ASSISTANT.person, "") if "Y tế" in line["body"] else CLERK, at
    ) as tx:
        answer = answers.draft(tx, case, line["answer"], team="Tổ hạ tầng")
        add_photos(tx, case, after, answer=answer, metres=4)
        answers.send(tx, answer)
    if line["upto"] == "reviewing":
        return
    with change(site.office, CLERK, at) as tx:
        _pass_photos(tx, case)
        answers.publish(tx, case)
    with change(site.office, CITIZEN, at + DAY) as tx:
        if line["upto"] == "confirmed":
            answers.confirm(tx, case, 5)
        if line["upto"] == "reopened":
            answers.object_to(tx, case, "partly", "Đoạn phía cổng phụ vẫn như cũ.")


def _pass_photos(tx: Change, case: int) -> None:
    """The drawings show nobody."""
    tx.connection.execute(photos.update().filter_by(feedback=case).values(covered=photos.c.file))
