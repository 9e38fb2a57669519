"""A clerk enters a resolution's text, as issued or amended, its English title and guidance.

Guidance lists other bodies' papers on how the resolution is applied.
"""

from collections.abc import Sequence
from typing import Any

from sqlalchemy import select
from starlette.responses import Response

from db.engine import write
from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.decisions.record.resolutions.text.fragments import parse_blocks, tidy
from office.kit.edit_conflicts import merged_text
from office.kit.rendering import render
from office.kit.shortcuts import truthy_or_404
from office.public.publishing.outcomes.tables import english_titles, guidance, wordings
from office.public.publishing.panel import ONE
from office.public.publishing.resolutions.amended import as_typed, propose_amended_text
from office.public.publishing.resolutions.drafts import Register
from office.public.publishing.resolutions.shapes import RESOLUTIONS
from office.text.official.document import Block

PATH = "/office/publishing/wordings/{key}"
LONGEST_TITLE = 600
LONGEST_GUIDANCE = 2000
LONGEST = 200_000  # characters; some eighty pages


class WordingContext:
    """A resolution, and the amending one that `?by=` names, if any."""

    def __init__(self, register: Register, request: PageRequest) -> None:
        key, self.by = request.path["key"], request.query.get("by", "")
        if key not in register.open or (self.by and self.by not in register.open):
            raise NotFound
        self.resolution = resolution = register.draft_with_text(key)
        self.relation = next(
            (relation for relation in resolution.amendments if relation.key == self.by), None
        )
        # An amendment needs a text to amend. The text as issued is typed only if none is recorded.
        is_editable = (self.relation and resolution.texts) if self.by else not resolution.official
        if not is_editable:
            raise NotFound
        self.amending = register.draft_with_text(self.by) if self.by else None
        acting = register.open[self.by].key if self.by else ""
        self.row = {"resolution": register.open[key].key, "amending": acting}
        self.back = ONE.format(kind=RESOLUTIONS, key=key)
        self.kept = next(
            (wording.blocks for wording in resolution.wordings if wording.key == self.by), ()
        )

    @property
    def before(self) -> Sequence[Block]:
        """The last known text before this amendment."""
        earlier = ["", *(relation.key for relation in self.resolution.amendments)]
        earlier = earlier[: earlier.index(self.by)]
        return next(
            (text.blocks for text in reversed(self.resolution.texts) if text.key in earlier), ()
        )

    @property
    def text(self) -> str:
        """Return the saved text, or else the proposed one."""
        return as_typed(
            self.kept or propose_amended_text(self.before, self.resolution.notation, self.orders)
        )

    @property
    def orders(self) -> Sequence[Block]:
        """The amending resolution's own text, which holds its instructions."""
        return self.amending.texts[0].blocks if self.amending and self.amending.texts else ()


def enter(request: PageRequest, error: UserError | None = None) -> Response:
    context = WordingContext(Register(request.db, request.today), request)
    values: dict[str, Any] = {
        "asked": context,
        "text": request.form.get("text", context.text),
        "saved": context.text,
    }
    values |= {"orders": as_typed(context.orders).splitlines(), "refusal": error}
    return render(request, "outcomes/wording.html", **values)


def save(request: PageRequest) -> Response:
    """Save the typed text, or delete it if it is empty. Refuse one that amends nothing."""
    if len(request.form.get("text", "")) > LONGEST:
        return enter(request, UserError("outcomes.text_too_long", limit=LONGEST))
    with write(request.site.office) as connection:
        context = WordingContext(Register(connection, request.today), request)
        text = as_typed(parse_blocks(merged_text(request.form, "text", context.text)))
        if changes := not text or text != as_typed(parse_blocks(as_typed(context.before))):
            connection.execute(wordings.delete().filter_by(**context.row))
        if changes and text:
            connection.execute(wordings.insert().values(**context.row, text=text))
    return (
        request.redirect(context.back)
        if changes
        else enter(request, UserError("outcomes.text_unchanged"))
    )


def save_title(request: PageRequest) -> Response:
    """Save a resolution's English title, or delete it if it is empty."""
    key = request.path["key"]
    if len(tidy(request.form.get("title", ""))) > LONGEST_TITLE:
        raise UserError("outcomes.text_too_long", limit=LONGEST_TITLE)
    with write(request.site.office) as connection:
        resolution = truthy_or_404(Register(connection, request.today).open.get(key))
        stored = select(english_titles.c.title).filter_by(resolution=resolution.key)
        title = tidy(merged_text(request.form, "title", connection.scalar(stored) or ""))
        connection.execute(english_titles.delete().filter_by(resolution=resolution.key))
        if title:
            connection.execute(
                english_titles.insert().values(resolution=resolution.key, title=title)
            )
    return request.redirect(ONE.format(kind=RESOLUTIONS, key=key))


def save_guidance(request: PageRequest) -> Response:
    """Save the list of a resolution's guidance papers, one a line, or delete it if it is empty."""
    key = request.path["key"]
    with write(request.site.office) as connection:
        resolution = truthy_or_404(Register(connection, request.today).open.get(key))
        stored = select(guidance.c.papers).filter_by(resolution=resolution.key)
        lines = merged_text(request.form, "papers", connection.scalar(stored) or "").splitlines()
        papers = "\n".join(filter(None, map(tidy, lines)))
        if len(papers) > LONGEST_GUIDANCE:
            raise UserError("outcomes.text_too_long", limit=LONGEST_GUIDANCE)
        connection.execute(guidance.delete().filter_by(resolution=resolution.key))
        if papers:
            connection.execute(guidance.insert().values(resolution=resolution.key, papers=papers))
    return request.redirect(ONE.format(kind=RESOLUTIONS, key=key))
