"""Drafts of the standing pages that every council needs, filled from the office's data."""

from collections.abc import Iterator

from sqlalchemy import Connection

from hub.clock import localtime
from office.council.roster.queries import bodies_on, delegates_on, members_on
from office.kit.council.profile import module_on
from office.public.news import markup
from office.public.news.public import RECEPTION
from office.public.news.tables import ArticleText
from office.public.news.writing import link, paragraph, section, words
from office.public.publishing.look.public import look_of


def ready_page(connection: Connection, name: str, now: int) -> ArticleText:
    return ArticleText(
        title=words(f"news.ready_{name}"),
        summary=words(f"news.summary_{name}"),
        body=markup.clean("".join(READY_PAGES[name](connection, now))),
    )


def _bodies(connection: Connection, now: int) -> Iterator[str]:
    """Yield the HTML of the page that lists the council's bodies and their members.

    Only delegates are named, and only with their posts: staff hold no public office.
    """
    today = localtime(now).date()
    delegates = delegates_on(connection, today)
    yield paragraph(words("news.bodies_intro"))
    for kind in ("standing", "committee", "group"):
        for body in bodies_on(connection, today, kind):
            members = (
                ", ".join(filter(None, (delegates[member.person].name, *member.titles)))
                for member in members_on(connection, body.id, today, with_suspended=True)
                if member.person in delegates
            )
            yield section(body.name, members)
    yield link("/delegates", words("news.bodies_delegates"))


def _reception(connection: Connection, now: int) -> Iterator[str]:
    yield paragraph(words("news.reception_intro"))
    yield _address(connection)
    bring = ("identity", "papers", "group")
    yield section(words("news.bring"), (words(f"news.bring_{name}") for name in bring))


def _complaints(connection: Connection, now: int) -> Iterator[str]:
    points = {
        "complaint": ("what", "where", "when", "form", "next"),
        "denunciation": ("what", "form", "secret"),
        "council": ("role", "online"),
    }
    for topic, names in points.items():
        items = (words(f"news.law_{topic}_{name}") for name in names)
        yield section(words(f"news.law_{topic}"), items)
    if module_on("letters"):
        yield link("/contact/complaint", words("news.law_send"))
    yield _address(connection)
    yield paragraph(words("news.law_basis"))


def _address(connection: Connection) -> str:
    """Return the HTML of the council's address and phone. A missing address gets a placeholder."""
    look = look_of(connection)
    lines = [words("news.address", address=look.address or words("news.address_missing"))]
    lines += [words("news.phone", phone=look.phone)] if look.phone else []
    return section(words("news.where"), lines)


READY_PAGES = {"bodies": _bodies, RECEPTION: _reception, "complaints": _complaints}
