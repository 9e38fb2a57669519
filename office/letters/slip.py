"""The slip with which a writer follows a letter. It may be lost, so it names nobody."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from hub.catalogue import text
from office.kit.download import download, make_file
from office.kit.tables.cells import written
from office.letters import records
from office.letters.codes import code_of
from office.letters.rights import KEEP
from office.official.document import Official, Paragraph, Style
from office.official.files import official_pdf
from office.registers.books import paper_mark

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.asking import Ask


def code_lines(ask: Ask, letter: int) -> tuple[Paragraph, ...]:
    say, settings = partial(text, ask.here.language), ask.site.doors.settings
    return (
        Paragraph(say("letters.slip_code", code=code_of(settings, letter)), Style.CENTRED),
        Paragraph(say("letters.slip_where", url=f"{settings.portal_url}/look-up")),
    )


def page(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        row = records.asked(connection, ask, KEEP)
    say = partial(text, ask.here.language)
    paper = Official(
        kind=say("letters.slip_kind"),
        title=say("letters.slip_title", code=row["code"], day=written(row["received"])),
        council=ask.site.council(),
        blocks=code_lines(ask, row["id"]),
        mark=paper_mark(ask),
        made_at=ask.now,
        language=ask.here.language,
        numbered=False,
    )
    return download(ask, make_file(official_pdf, paper), f"phieu-tra-cuu-{row['code']}.pdf")
