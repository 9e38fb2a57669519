"""The page that lists the datasets and the feeds."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec import json

from office.kit.written import number
from office.places.reading import commune_names
from portal.council.frame import show_page
from portal.opendata.datasets import DATASETS
from portal.opendata.popolo import vote_event
from portal.opendata.published import Published, published
from portal.opendata.shelf import AN_HOUR

if TYPE_CHECKING:
    from starlette.responses import Response

    from portal.kit.visit import Visit


def page(visit: Visit) -> Response:
    with published(visit) as public:
        values = {
            "council": (visit.language == "en" and public.look.name_en) or public.council,
            "holds": {name: _holds(visit, name, *it) for name, it in _counts(public).items()},
            "example": _example(public),
            "places": commune_names(public.connection),
        }
    return show_page(visit, "opendata/page.html", 200, datasets=DATASETS, limit=AN_HOUR, **values)


def _counts(public: Published) -> dict[str, tuple[int, ...]]:
    seconds = [it.seconds for one in public.sessions for it in one.speeches]
    return {
        "sessions": (len(public.sessions), sum(len(it.agenda) for it in public.sessions)),
        "votes": (len(public.votes), sum(len(vote.names or ()) for _, vote in public.votes)),
        "resolutions": (len(public.resolutions),),
        "promises": (len(public.promises),),
        "petitions": (len(public.petitions),),
        "feedback": (public.count_cases(),),
        "speeches": (len(seconds), round(sum(seconds) / 60)),
        "delegates": (len(public.delegates),),
        "meetings": (len(public.meetings),),
    }


def _holds(visit: Visit, name: str, count: int, more: int = 0) -> str:
    key = f"opendata.holds_{name}" if count else "opendata.nothing"
    return visit.t(key, count=number(visit.language, count), more=number(visit.language, more))


def _example(public: Published) -> dict[str, str] | None:
    """Return a real request and a part of its answer, with names if any are public."""
    if not public.votes:
        return None
    session, vote = max(public.votes, key=lambda it: (bool(it[1].names), it[1].at))
    event = vote_event(public, session, vote)
    event["votes"] = [{key: it[key] for key in ("voter_id", "option")} for it in event["votes"]]
    lines = [f'"{it}": {_short(event[it])}' for it in ("result", "needed", "total")]
    lines += [f'"{it}": [{_short(event[it][0])}, …]' for it in ("counts", "votes") if event[it]]
    answer = "{" + ",\n ".join(lines) + ", …}"
    return {"title": vote.title, "path": f"/data{vote.path}.json", "answer": answer}


def _short(value: object) -> str:
    return json.format(json.encode(value), indent=0).decode()
