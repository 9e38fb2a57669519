"""The home page, and its to-dos for the tablet."""

from functools import partial

from starlette.responses import Response

from hub.web.rendering import may_see
from hub.web.requests import PageRequest
from office.casework.petitions.meetings.store import OWN as VOTERS
from office.decisions.opinions.decisions.access import Access
from office.decisions.opinions.queries import sent_to
from office.home.my_work import queries
from office.home.my_work.briefing.content import constituency_counts
from office.home.my_work.questions import own_questions
from office.kit.rendering import render
from office.kit.responses import json_response
from office.oversight.written_questions.queries import asked_by
from office.oversight.written_questions.rules import OWN_PATH
from office.planning.calendars.calendar_entries import link_to
from office.sessions.meetings.permissions import organized_bodies


def index(request: PageRequest) -> Response:
    # A module may be off, and somebody may be a delegate in one session only.
    may_open = partial(may_see, request.site, request.user)
    questions, unavailable = own_questions(request)
    may_ask = may_open(f"{OWN_PATH}/new")
    written = asked_by(request) if may_ask else []
    documents = queries.unread_documents(request)
    with_documents = queries.meetings_with_documents(request)
    to_appraise = queries.files_to_appraise(request)
    counts = constituency_counts(request) if may_open(VOTERS) else None
    opinions = (
        sent_to(request.db, request.session.person, request.today)
        if may_open("/my/opinions/{form}")
        else []
    )
    decides = Access(request.db, request).takes_part()
    return render(
        request,
        "my_work/home.html",
        todos=queries.todos(request),
        events=queries.next_events(request),
        link_to=partial(link_to, request),
        documents=documents,
        with_documents=with_documents,
        to_appraise=to_appraise,
        questions=questions,
        unavailable=unavailable,
        may_ask=may_ask,
        written={question.key: question for question in written},
        constituency=counts,
        opinions=opinions,
        decides=decides,
        organizes=bool(organized_bodies(request)),
        today=request.today,
    )


def waiting(request: PageRequest) -> Response:
    todos = queries.todos(request)
    return json_response(
        [{"title": todo.title, "path": todo.path, "act": todo.act} for todo in todos]
    )
