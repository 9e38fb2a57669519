"""The page of a session's annexes and extracts, and their files. It shows the open part only."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.meeting.base import Refused
from office.documents.dossiers.paths import item_path
from office.documents.tables import documents
from office.kit.download import download, make_file
from office.kit.rendering import show
from office.official.files import official_docx, official_pdf
from office.record.annexes.contents import Chart, Seats
from office.record.annexes.extracts import extract_of, file_name, source_of
from office.record.annexes.files import PRESS, drawn, makers_of, subjects_of
from office.record.annexes.tables import extracts
from office.record.minutes.files import final_lines
from office.record.reading import account_for
from office.session.visiting import held

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.asking import Ask

WRITERS = {"pdf": official_pdf, "docx": official_docx}


def front(ask: Ask) -> Response:
    found = held(ask)
    account = account_for(ask, found.number)
    filed = select(*extracts.c["item", "vote"]).filter_by(session=found.number)
    with ask.site.office.connect() as connection:
        source = source_of(connection, found.number)
        there = connection.execute(filed.join(documents, documents.c.id == extracts.c.document))
        dossiers = {(item, vote): item_path(found.number, item) for item, vote in there}
    return show(
        ask,
        "annexes/front.html",
        held=found,
        account=account,
        subjects=subjects_of(account, ask.here.language),
        press=PRESS,
        source=source,
        dossiers=dossiers,
        file_name=file_name,
    )


def file(ask: Ask) -> Response:
    name = ask.path["file"]
    account = account_for(ask, held(ask).number)
    if make := makers_of(account, ask.here.language).get(name):
        return download(ask, make_file(make), name)
    raise Refused("doors.no_page")


def picture(ask: Ask) -> Response:
    name = ask.path["file"]
    subjects = subjects_of(account_for(ask, held(ask).number), ask.here.language)
    for one in (one for it in subjects for section in it.sections for one in section.contents):
        if isinstance(one, Seats | Chart) and f"{one.name}.png" == name:
            return download(ask, make_file(drawn, one), name, inline=True)
    raise Refused("doors.no_page")


def extract(ask: Ask) -> Response:
    session, settings = held(ask).number, ask.site.doors.settings
    account = account_for(ask, session)
    name, _, kind = ask.path["file"].rpartition(".")
    decision = next((one for one in account.decisions if file_name(account, one) == name), None)
    if decision is None or kind not in WRITERS:
        raise Refused("doors.no_page")
    with ask.site.office.connect() as connection:
        source = source_of(connection, session)
    lines = final_lines(settings, ask.site.office, session, account)
    paper = extract_of(account, decision, lines, source, settings.language)
    return download(ask, make_file(WRITERS[kind], paper), ask.path["file"])
