"""The demo's library. Its invented acts are read as imported files are."""

from pathlib import Path

from msgspec import Struct, toml
from sqlalchemy import select

from hub.clock import localtime
from hub.web.users import Site
from nghitruong.demo.office.portal import set_demo_look
from nghitruong.demo.office.registers import CLERK
from office.decisions.library.adding import add_act
from office.decisions.library.reading.acts import read_act
from office.decisions.library.reading.paragraphs import paragraphs_of
from office.decisions.library.review import confirm_acts, confirm_relation, confirm_relations
from office.decisions.record.life.tables import links
from office.kit.changes import Change, change


class DemoAct(Struct, frozen=True):
    file: str
    text: str
    checked: bool = True
    area: str = ""  # to which a clerk has limited its relations


def set_look_and_add_library(site: Site) -> None:
    """The look names the council, and only by that name are its own acts recognised."""
    set_demo_look(site)
    add_demo_library(site)


def add_demo_library(site: Site) -> None:
    year = localtime(site.now()).year
    years = {f"year{offset:+}": year + offset for offset in range(-7, 2)}
    source = Path(__file__).with_suffix(".toml").read_text("utf-8").format_map(years)
    with change(site.office, CLERK, site.now()) as tx:
        for act in toml.decode(source, type=dict[str, list[DemoAct]])["acts"]:
            key, _ = add_act(tx, read_act(paragraphs_of(act.text), act.file), act.file, None)
            if act.checked:
                _confirm(tx, key, act.area)


def _confirm(tx: Change, key: str, area: str) -> None:
    confirm_acts(tx, [int(key.removeprefix("n"))])
    ids = tx.connection.scalars(select(links.c.id).filter_by(resolution=key)).all()
    confirm_relations(tx, ids)
    for id in ids if area else ():
        tx.update(links, id, area=area)
        confirm_relation(tx, id)  # the area answers its question
