"""The printed summary of voters' questions. It has only what the secretariat has passed on."""

from functools import partial

from msgspec.structs import replace
from starlette.responses import Response

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.kit.download import download, make_file
from office.kit.rendering import render
from office.public.delegate_messages.access import seal_of
from office.public.voter_questions import queries
from office.public.voter_questions.rules import PASSED, State, queue_path
from office.public.voter_questions.tables import questions
from office.public.voter_questions.track import describe
from office.public.voter_questions.views import topics_of
from office.sessions.session.access import SessionContext, get_session
from office.sessions.session.paper.sheets import PrintRequest, blank
from office.sessions.session.questioning.paper import KEY
from office.text.official.document import Paragraph, Printout, Table, fact_paragraphs, hand_signers
from office.text.official.files import official_pdf


def page(request: PageRequest) -> Response:
    context = get_session(request)
    path = queue_path(context.number)
    return render(
        request,
        "paper/sheet.html",
        held=context,
        page="questioning",
        sheet=_printout(request, context),
        query="",
        at_once="print" in request.query,
        place=f"{path}/summary",
        overview=path,
    )


def pdf(request: PageRequest) -> Response:
    printout = _printout(request, get_session(request))
    return download(request, make_file(official_pdf, printout), f"{printout.key}.pdf", inline=True)


def _printout(request: PageRequest, context: SessionContext) -> Printout:
    language, number, sessions = request.user.language, context.number, request.site.sessions
    t, topics = partial(text, language), topics_of(context.meeting)
    counted = {
        "received": questions.c.session == number,
        "hotline": questions.c.by_hotline,
        "passed": questions.c.state.in_(PASSED),
        "rejected": questions.c.state == State.REJECTED,
        "new": questions.c.state == State.NEW,
    }
    groups = queries.groups(request.db, seal_of(request), number, counted["passed"])
    figures = fact_paragraphs(
        (
            t(f"voter_questions.sum_{key}"),
            str(queries.count(request.db, counted["received"], where)),
        )
        for key, where in counted.items()
    )
    heads = ("number", "topic", "question", "voters", "state")
    rows = tuple(
        (
            str(group.first.number),
            topics.get(group.first.topic, ""),
            group.wording,
            str(len(group.rows)),
            describe(language, group.first),
        )
        for group in sorted(groups, key=lambda group: (not group.first.topic, group.first.topic))
    )
    table = Table(
        tuple(t(f"voter_questions.head_{key}") for key in heads), rows, (12, 34, 80, 16, 36)
    )
    print_request = PrintRequest(
        meeting=context.meeting,
        language=language,
        now=sessions.hour(number),
        digest=sessions.head(number),
    )
    return replace(
        blank(KEY, print_request),
        key="voter-questions",
        kind=t("voter_questions.summary_title"),
        blocks=(*figures, table if rows else Paragraph(t("voter_questions.none_passed"))),
        signers=hand_signers(print_request.say("secretary")),
    )
