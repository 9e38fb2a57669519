"""The one list of datasets and their files. Routes, page and catalogue are all made from it."""

from collections.abc import Callable, Iterable

from msgspec import Struct, json

from portal.kit.modules import link_on
from portal.open311.services import PATH as OPEN311
from portal.opendata import outcome_records as outcomes
from portal.opendata import popolo, texts
from portal.opendata import session_records as records
from portal.opendata.formats import DataRecord, Files, build_zip, table
from portal.opendata.published import PublicData

type Read = Callable[[PublicData], Iterable[DataRecord]]
type Write = Callable[[PublicData], bytes]


class Download(Struct, frozen=True):
    path: str
    format: str
    write: Write | None = None  # none if another part serves it
    part: str = ""  # tells several files of one format apart


def _json(name: str, read: Read) -> Download:
    return Download(
        f"/data/{name}.json", "JSON", lambda public_data: json.encode(list(read(public_data)))
    )


def _csv(name: str, read: Read, columns: str, part: str = "", added: str = "") -> Download:
    """Return a CSV download with `columns`, then `url`, then the `added` ones.

    Column names are separated by spaces. `part` tells several CSV files of one dataset apart.
    """
    heads = f"{columns} url {added}"  # released columns keep their places
    return Download(
        f"/data/{name}.csv", "CSV", lambda public_data: table(heads, read(public_data)), part
    )


def _both(name: str, read: Read, columns: str, added: str = "") -> list[Download]:
    """Return a dataset's JSON and CSV downloads. `added` names columns that follow `url`."""
    return [_json(name, read), _csv(name, read, columns, added=added)]


def _zip(name: str, format: str, read: Callable[[PublicData], Files]) -> Download:
    return Download(f"/data/{name}.zip", format, lambda public_data: build_zip(read(public_data)))


def _object(file: str, format: str, read: Callable[[PublicData], DataRecord]) -> Download:
    """Return a download that is one JSON object, such as GeoJSON, instead of a list."""
    return Download(f"/data/{file}", format, lambda public_data: json.encode(read(public_data)))


_POPOLO = _object("popolo.json", "Popolo", popolo.popolo)
DATASETS = {
    "sessions": [
        *_both("sessions", records.sessions, records.SESSION),
        _csv("agenda", records.agenda, records.ITEM, "agenda", "term"),
        Download("/feeds/sittings.ics", "iCalendar"),
    ],
    "votes": [
        _json("votes", popolo.vote_events),
        _csv("votes", records.votes, records.VOTE, added=records.VOTE_ADDED),
        _csv("ballots", records.ballots, records.BALLOT, "ballots", records.BALLOT_ADDED),
        _csv(
            "candidates",
            records.candidates,
            records.CANDIDATE,
            "candidates",
            records.CANDIDATE_ADDED,
        ),
        _POPOLO,
    ],
    "resolutions": [
        *_both("resolutions", outcomes.resolutions, outcomes.RESOLUTION),
        _zip("resolutions", "Akoma Ntoso", texts.acts),
    ],
    "promises": _both("promises", outcomes.promises, outcomes.PROMISE, "verdict reason"),
    "petitions": _both("petitions", outcomes.petitions, outcomes.PETITION),
    "feedback": [
        Download(f"{OPEN311}/requests.json", "Open311"),
        _csv("feedback", outcomes.feedback, outcomes.CASE),
        _object("feedback.geojson", "GeoJSON", outcomes.feedback_map),
    ],
    "speeches": [
        *_both("speeches", records.speeches, records.SPEECH, "term"),
        _zip("debates", "Akoma Ntoso", texts.debates),
        _zip("captions", "WebVTT", texts.all_captions),
    ],
    "delegates": [
        *_both("delegates", records.delegates, records.DELEGATE, records.DELEGATE_ADDED),
        _csv("activity", records.activity, records.ACTIVITY, "activity"),
        _POPOLO,
    ],
    "meetings": [
        *_both("meetings", records.meetings, records.MEETING),
        Download("/feeds/meetings.ics", "iCalendar"),
    ],
}
WRITERS = {
    download.path: download.write
    for some in DATASETS.values()
    for download in some
    if download.write
}


def everything(public: PublicData) -> bytes:
    """Return all files of the modules that are on, as one archive."""
    return build_zip(
        {
            path.removeprefix("/data/"): write(public)
            for path, write in WRITERS.items()
            if link_on(path)
        }
    )
