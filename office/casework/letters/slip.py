"""Prints the slip that gives a citizen the code for looking up their letter on the portal.

The slip may be lost, so it names nobody.
"""

from functools import partial

from starlette.responses import Response

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.casework.letters import store
from office.casework.letters.codes import current_code
from office.casework.letters.permissions import KEEP
from office.kit.confirm import confirm_action
from office.kit.download import download, make_file
from office.kit.tabular.cells import format_value
from office.papers.registers.books import paper_mark
from office.text.official.document import Official, Paragraph, Style
from office.text.official.files import official_pdf
from office.text.privacy.reissues import IdentityCheck, record_reissue


def code_lines(request: PageRequest, letter: int) -> tuple[Paragraph, ...]:
    t, settings = partial(text, request.user.language), request.site.auth.settings
    code = current_code(request.db, settings, letter)
    return (
        Paragraph(t("letters.slip_code", code=code), Style.CENTRED),
        Paragraph(t("letters.slip_where", url=f"{settings.portal_url}/look-up")),
    )


def page(request: PageRequest) -> Response:
    letter = store.get_requested_letter(request.db, request, KEEP)
    t = partial(text, request.user.language)
    paper = Official(
        kind=t("letters.slip_kind"),
        title=t("letters.slip_title", code=letter.code, day=format_value(letter.received)),
        council=request.site.council(),
        blocks=code_lines(request, letter.id),
        mark=paper_mark(request),
        made_at=request.now,
        language=request.user.language,
        numbered=False,
    )
    return download(request, make_file(official_pdf, paper), f"phieu-tra-cuu-{letter.code}.pdf")


def reissue(request: PageRequest) -> Response:
    letter = store.get_requested_letter(request.db, request, KEEP)
    day = format_value(letter.received)
    return confirm_action(
        request,
        "letters.reissue",
        text(request.user.language, "letters.slip_title", code=letter.code, day=day),
        lambda tx, _: record_reissue(tx, f"letter:{letter.id}", IdentityCheck.ID_CARD),
        needs_reason=False,
    )
