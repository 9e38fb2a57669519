"""Registers the library's index and the pages that search it."""

from hub.web.access import SEAT_DOOR, InAnySession
from office.decisions.library.indexing import CATCH_UP, index_entered, index_resolution
from office.decisions.library.own_resolutions import read_on_issue
from office.decisions.library.search import act_views, views
from office.decisions.library.search.results import find_hits
from office.decisions.library.texts import INDEX_REST
from office.decisions.record.life.tables import entered
from office.decisions.record.resolutions.tables import texts
from office.kit.roles import DELEGATES
from office.kit.search.sources import OwnSearch
from office.kit.slice import MY, Area, Entry, Page, Slice
from office.papers.outgoing.hooks import PAPER_ISSUED
from office.sessions.documents.access import KEEPERS, READERS

SEARCH = "/office/documents/search"
_DELEGATES = InAnySession(DELEGATES)

SLICE = Slice(
    pages=[
        Page(SEARCH, KEEPERS, views.office_search),
        Page("/shelf/search", READERS, views.tablet_search, doors=SEAT_DOOR),
        Page("/shelf/acts/{key}", READERS, act_views.tablet_act, doors=SEAT_DOOR),
        Page(f"{MY}/search", _DELEGATES, views.own_search, doors=SEAT_DOOR),
        Page(f"{act_views.MY_ACTS}/{{key}}", _DELEGATES, act_views.own_act, doors=SEAT_DOOR),
    ],
    entries=[Entry(Area.DOCUMENTS, "fulltext.title", SEARCH, order=4)],
    manual="documents",
    jobs=[CATCH_UP, INDEX_REST],
    hooks=[PAPER_ISSUED.implement(read_on_issue)],
    search=[
        OwnSearch(
            "library.act",
            find_hits,
            {entered: index_entered, texts: index_resolution},
            ranked=True,
        )
    ],
)
