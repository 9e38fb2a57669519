"""A briefing as a page, or as a PDF to print and to read offline."""

from starlette.responses import Response

from hub.web.requests import PageRequest
from office.kit.download import download, make_file
from office.kit.rendering import render
from office.kit.text import capfirst
from office.my_work.briefing import content
from office.my_work.briefing.paper import printout
from office.my_work.briefing.places import Places, constituency
from office.official.files import MAKERS
from office.petitions.meetings import papers
from office.petitions.meetings.inviting import get_own_meeting, invited_to
from office.petitions.meetings.week import template_helpers


def briefing(request: PageRequest) -> Response:
    """Show the briefing for one meeting or for the constituency, or send it as a PDF."""
    with request.site.office.connect() as connection:
        meeting = get_own_meeting(connection, request) if "id" in request.path else None
        if meeting and meeting.place:
            places = Places(connection, request.today)
            places.add(meeting.commune, meeting.place)
        else:
            places = constituency(connection, request)
        sections = content.sections(connection, request, places)
        coming = [] if meeting else invited_to(connection, request)
    title = capfirst(places.title)
    if request.query.get("format") == "pdf":
        facts = papers.facts(request.user.language, meeting, link=False) if meeting else []
        file = make_file(MAKERS["pdf"], printout(request, title, facts, sections))
        day = meeting.day if meeting else request.today
        return download(request, file, f"tiep-xuc-cu-tri-{day:%d-%m-%Y}.pdf")
    return render(
        request,
        "briefing/briefing.html",
        meeting=meeting,
        coming=coming,
        place_names=title,
        sections=sections,
        **template_helpers(request),
    )
