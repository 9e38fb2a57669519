"""The page that lists the datasets and the feeds."""

from msgspec import json
from starlette.responses import Response

from office.council.places.queries import commune_names
from office.kit.formats import format_number
from office.public.publishing.editions import kind_on
from portal.council.layout import render_page
from portal.kit.requests import PortalRequest
from portal.opendata.cache import AN_HOUR
from portal.opendata.datasets import DATASETS
from portal.opendata.popolo import vote_event
from portal.opendata.published import PublicData, open_public_data


def page(request: PortalRequest) -> Response:
    with open_public_data(request) as public:
        values = {
            "council": (request.language == "en" and public.look.name_en) or public.council,
            "holds": {
                name: _holds(request, name, *count) for name, count in _counts(public).items()
            },
            "example": _example(public),
            "places": commune_names(public.connection),
        }
    datasets = {name: downloads for name, downloads in DATASETS.items() if kind_on(name)}
    return render_page(
        request, "opendata/page.html", 200, datasets=datasets, limit=AN_HOUR, **values
    )


def _counts(public: PublicData) -> dict[str, tuple[int, ...]]:
    seconds = [speech.seconds for session in public.sessions for speech in session.speeches]
    return {
        "sessions": (len(public.sessions), sum(len(session.agenda) for session in public.sessions)),
        "votes": (len(public.votes), sum(len(vote.names or ()) for _, vote in public.votes)),
        "resolutions": (len(public.resolutions),),
        "promises": (len(public.promises),),
        "petitions": (len(public.petitions),),
        "feedback": (public.count_cases(),),
        "speeches": (len(seconds), round(sum(seconds) / 60)),
        "delegates": (len(public.delegates),),
        "meetings": (len(public.meetings),),
    }


def _holds(request: PortalRequest, name: str, count: int, more: int = 0) -> str:
    key = f"opendata.holds_{name}" if count else "opendata.nothing"
    return request.t(
        key,
        count=format_number(request.language, count),
        more=format_number(request.language, more),
    )


def _example(public: PublicData) -> dict[str, str] | None:
    """Return a real request and a part of its answer, with names if any are public."""
    if not public.votes:
        return None
    session, vote = max(public.votes, key=lambda entry: (bool(entry[1].names), entry[1].at))
    event = vote_event(public, session, vote)
    event["votes"] = [
        {key: entry[key] for key in ("voter_id", "option")} for entry in event["votes"]
    ]
    lines = [f'"{value}": {_short(event[value])}' for value in ("result", "needed", "total")]
    lines += [
        f'"{value}": [{_short(event[value][0])}, …]'
        for value in ("counts", "votes")
        if event[value]
    ]
    answer = "{" + ",\n ".join(lines) + ", …}"
    return {"title": vote.title, "path": f"/data{vote.path}.json", "answer": answer}


def _short(value: object) -> str:
    return json.format(json.encode(value), indent=0).decode()
