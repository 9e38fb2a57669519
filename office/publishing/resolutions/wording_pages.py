"""A clerk enters a resolution's text, as issued or amended, its English title and guidance."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from db.engine import write
from hub.meeting.base import Refused
from office.kit.rendering import show
from office.publishing.outcomes.tables import english_titles, guidance, wordings
from office.publishing.pages import ONE
from office.publishing.resolutions.amended import as_typed, proposed
from office.publishing.resolutions.drafting import Register
from office.publishing.resolutions.shapes import RESOLUTIONS
from office.record.resolutions.text.pieces import tidy, typed

if TYPE_CHECKING:
    from collections.abc import Sequence

    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.official.document import Block

PATH = "/office/publishing/wordings/{key}"
LONGEST_TITLE = 600
LONGEST_GUIDANCE = 2000
LONGEST = 200_000  # characters; some eighty pages


class Asked:
    """A resolution, and the amending one that `?by=` names, if any."""

    def __init__(self, register: Register, ask: Ask) -> None:
        key, self.by = ask.path["key"], ask.query.get("by", "")
        if key not in register.open:
            raise Refused("doors.no_page")
        self.it = it = register.draft(key)
        self.relation = next((one for one in it.amendments if one.key == self.by), None)
        if not (self.relation and it.texts if self.by else not it.official):
            raise Refused("doors.no_page")
        self.amending = register.draft(self.by) if self.by else None
        acting = register.open[self.by].key if self.by else ""
        self.row = {"resolution": register.open[key].key, "amending": acting}
        self.back = ONE.format(kind=RESOLUTIONS, key=key)
        self.kept = next((one.blocks for one in it.wordings if one.key == self.by), ())

    @property
    def before(self) -> Sequence[Block]:
        earlier = ["", *(one.key for one in self.it.amendments)]
        earlier = earlier[: earlier.index(self.by)]
        return next((one.blocks for one in reversed(self.it.texts) if one.key in earlier), ())

    @property
    def orders(self) -> Sequence[Block]:
        return self.amending.texts[0].blocks if self.amending and self.amending.texts else ()


def enter(ask: Ask, refusal: Refused | None = None) -> Response:
    with ask.site.office.connect() as connection:
        asked = Asked(Register(connection, ask.today), ask)
    blocks = asked.kept or proposed(asked.before, asked.it.notation, asked.orders)
    values: dict[str, Any] = {"asked": asked, "text": ask.form.get("text", as_typed(blocks))}
    values |= {"orders": as_typed(asked.orders).splitlines(), "refusal": refusal}
    return show(ask, "outcomes/wording.html", 400 if refusal else 200, **values)


def keep(ask: Ask) -> Response:
    if len(ask.form.get("text", "")) > LONGEST:
        return enter(ask, Refused("outcomes.text_too_long", limit=LONGEST))
    text = as_typed(typed(ask.form.get("text", "")))
    with write(ask.site.office) as connection:
        asked = Asked(Register(connection, ask.today), ask)
        if changes := not text or text != as_typed(typed(as_typed(asked.before))):
            connection.execute(wordings.delete().filter_by(**asked.row))
        if changes and text:
            connection.execute(wordings.insert().values(**asked.row, text=text))
    return ask.go(asked.back) if changes else enter(ask, Refused("outcomes.text_unchanged"))


def keep_title(ask: Ask) -> Response:
    key, title = ask.path["key"], tidy(ask.form.get("title", ""))
    if len(title) > LONGEST_TITLE:
        raise Refused("outcomes.text_too_long", limit=LONGEST_TITLE)
    with write(ask.site.office) as connection:
        if not (one := Register(connection, ask.today).open.get(key)):
            raise Refused("doors.no_page")
        connection.execute(english_titles.delete().filter_by(resolution=one.key))
        if title:
            connection.execute(english_titles.insert().values(resolution=one.key, title=title))
    return ask.go(ONE.format(kind=RESOLUTIONS, key=key))


def keep_guidance(ask: Ask) -> Response:
    key, lines = ask.path["key"], ask.form.get("papers", "").splitlines()
    papers = "\n".join(filter(None, map(tidy, lines)))
    if len(papers) > LONGEST_GUIDANCE:
        raise Refused("outcomes.text_too_long", limit=LONGEST_GUIDANCE)
    with write(ask.site.office) as connection:
        if not (one := Register(connection, ask.today).open.get(key)):
            raise Refused("doors.no_page")
        connection.execute(guidance.delete().filter_by(resolution=one.key))
        if papers:
            connection.execute(guidance.insert().values(resolution=one.key, papers=papers))
    return ask.go(ONE.format(kind=RESOLUTIONS, key=key))
