"""The counter's page, and what its script asks. See static/counter.js."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from db.engine import write
from hub.auth.posts import PostRole
from hub.catalogue import text
from hub.meeting.base import Refused
from hub.web.rendering import reason
from hub.web.visit import form_token
from office.documents.shelf.answers import as_json, for_scripts
from office.feedback import records, switches
from office.feedback.counter import slips, taking
from office.feedback.counter.rules import kind_in, likeness, village_in
from office.feedback.cues import FOR_BROWSER
from office.feedback.receiving import KINDS, LONGEST_WORDS
from office.feedback.rules import in_pairs
from office.feedback.tables import cases
from office.kit.forms.fields import phone_number
from office.kit.rendering import show
from office.kit.search.sources import joined
from office.kit.tables.cells import written
from office.kit.tables.words import plain
from office.kit.written import id_in
from office.maps.reading import villages_of
from office.petitions.answering.telling import gist
from office.places.reading import gazetteer

if TYPE_CHECKING:
    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from hub.web.asking import Ask

COUNTER = f"{records.PATH}/counter"
LOOKED_AT, OFFERED = 50, 2
_AT_COMMUNE = PostRole.COMMUNE_HEAD, PostRole.COMMUNE_MEMBER


def page(ask: Ask, slip: dict[str, str] | None = None, refusal: Refused | None = None) -> Response:
    house = next((it.unit_name for it in ask.here.posts() if it.role in _AT_COMMUNE), "")
    with ask.site.office.connect() as connection:
        places, hotline = gazetteer(connection), switches.read(connection).hotline
        home = places.find(house, ask.today)
        villages = villages_of(connection, home.id) if home else []
    present = (it for it in places.by_id.values() if it.exists(ask.today))
    communes = sorted(present, key=lambda it: plain(it.name))
    values: dict[str, object] = {"house": house or ask.site.council(), "hotline": hotline}
    values |= {"kinds": KINDS, "communes": communes, "villages": villages, "cues": FOR_BROWSER}
    values["portal"] = ask.site.doors.settings.portal_url.partition("//")[2]
    values |= {"typed": ask.form or {"commune": str(home.id) if home else ""}, "slip": slip}
    status = 400 if refusal and not slip else 200
    return show(ask, "counter/page.html", status, refusal=refusal, longest=LONGEST_WORDS, **values)


def plain_save(ask: Ask) -> Response:
    """Take a report from a browser without scripts, and answer with its slip."""
    try:
        case, trouble = taking.take(ask)
    except Refused as refusal:
        return page(ask, refusal=refusal)
    due = slips.spoken(ask.here.language, case["due"])
    slip = slips.slip_of(ask.site.doors.settings, case["code"])
    slip["day"] = written(case["received_on"])
    return page(ask, slip | {"due": due, "gist": gist(ask.form.get("said", ""))}, trouble)


@for_scripts
def greet(ask: Ask) -> Response:
    """Return the token of this sign-in: the page may be older than it."""
    return as_json({"lines": [], "token": form_token(ask.site, ask.here)})


@for_scripts
def save(ask: Ask) -> Response:
    case, trouble = taking.take(ask)
    told = trouble and reason(ask.here.language, trouble)
    saved = {"key": ask.form.get("key"), "code": case["code"]}
    return as_json({"line": saved, "note": told})


@for_scripts
def block(ask: Ask) -> Response:
    """Return the deadlines of the coming days, and more codes if they are wanted."""
    with write(ask.site.office) as connection:
        wanted = ask.form.get("more")
        given = slips.hand_out(connection, ask.session.person, ask.now) if wanted else []
    with ask.site.office.connect() as connection:
        days = slips.deadlines(ask, connection)
    made = [slips.slip_of(ask.site.doors.settings, it) for it in given]
    return as_json({"slips": made, "days": days, "now": slips.milliseconds(ask.now)})


@for_scripts
def hint(ask: Ask) -> Response:
    """The words come by POST, so that they stand in no log of addresses."""
    said, commune = ask.form.get("said", "")[:LONGEST_WORDS], id_in(ask.form.get("commune", ""))
    cue, reach = kind_in(said), taking.line(ask, "phone")
    kind = ask.form.get("kind") or (cue.meaning if cue else "")
    with ask.site.office.connect() as connection:
        villages = villages_of(connection, commune)
        alike = [_offered(ask, it) for it in _alike(ask, connection, commune, said, kind)]
    why = text(ask.here.language, "counter.kind_from", words=cue.words) if cue else ""
    odd = sum(map(str.isdigit, reach)) > 4 and not phone_number(reach)
    told = {"kind": cue and cue.meaning, "why": why, "odd_phone": odd}
    more = {"villages": villages, "village": village_in(taking.line(ask, "village"), villages)}
    return as_json({**told, **more, "alike": alike})


def _alike(
    ask: Ask, connection: Connection, commune: int, said: str, kind: str
) -> list[RowMapping]:
    """Only what is public is offered: a commune's clerk is none of the centre's staff."""
    recent = select(cases).filter_by(commune=commune, public=True).where(records.IS_OPEN)
    recent = recent.where(cases.c.received_on >= ask.today - records.NEAR_DAYS)
    rows = connection.execute(recent.order_by(cases.c.received_on.desc()).limit(LOOKED_AT))
    village = plain(taking.line(ask, "village"))

    def score(row: RowMapping) -> int:
        there = bool(village) and village in plain(row["village"])
        other = f"{row['title']}. {row['text']}"
        return likeness(said, other, same_kind=row["kind"] == kind, same_village=there)

    ranked = sorted(((score(it), it) for it in rows.mappings()), key=lambda it: -it[0])
    return [row for points, row in ranked[:OFFERED] if points]


def _offered(ask: Ask, row: RowMapping) -> dict[str, str]:
    people = text(ask.here.language, "cases.people", count=row["people"])
    told = joined(row["title"], row["village"], written(row["received_on"]), people)
    due = slips.spoken(ask.here.language, row["due"]) if row["due"] >= ask.today else ""
    return {"code": row["code"], "pairs": in_pairs(row["code"]), "told": told, "due": due}
