"""Published debates and resolutions in Akoma Ntoso, and the words of a sitting as WebVTT."""

from datetime import timedelta
from html import escape
from itertools import groupby
from xml.etree.ElementTree import Element

from hub.catalogue import LANGUAGES
from office.decisions.record.archive import akoma
from office.decisions.record.archive.akoma import add
from office.decisions.record.archive.holdings import slug
from office.public.publishing.sessions.public import Session, Sitting, Speech, Vote, word_result
from office.text.official.document import Official
from portal.opendata.formats import Files
from portal.opendata.published import PublicData


def acts(public: PublicData) -> Files:
    """Return the resolutions' XML files by name. One that was entered by its number has none."""
    return {
        f"{resolution.key}.xml": act(resolution.official)
        for resolution in public.resolutions
        if resolution.official
    }


def debates(public: PublicData) -> Files:
    """Return the XML files of the sessions that have speeches or votes, by name."""
    return {
        f"{session.id}.xml": debate(session)
        for session in public.sessions
        if session.speeches or session.votes
    }


def all_captions(public: PublicData) -> Files:
    """Return the WebVTT files of the sittings that have transcribed speeches, by name."""
    return {
        f"{session.id}-{place}.vtt": captions(session, sitting)
        for session in public.sessions
        for place, sitting in enumerate(session.sittings, 1)
        if any(speech.text and speech.sitting == sitting.id for speech in session.speeches)
    }


def act(official: Official) -> bytes:
    return akoma.resolution_xml(official, official.council, official.day, slug(official.number))


def debate(session: Session) -> bytes:
    """Return the speeches and votes in the order of time, under their items."""
    opened = (str(sitting.opened_at) for sitting in session.sittings if sitting.opened_at)
    day = next(opened, session.starts or str(session.published))[:10]
    root = Element("debate", name="session")
    path = f"debate/{slug(session.council)}/{day}/{slug(session.name)}"
    meta = akoma.add_meta(root, path, "vi", session.name)
    akoma.add_votings(meta, [_voting(vote) for vote in session.votes if vote.counts])
    references = akoma.add_references(meta, session.council)
    for person, name in {_person(speech): speech.speaker for speech in session.speeches}.items():
        href = f"/ontology/person/vn/{person}"
        add(references, "TLCPerson", eId=f"person_{person}", href=href, showAs=name)
    akoma.add_preface(root, session.name, session.mark)
    _sections(add(root, "debateBody"), session)
    return akoma.as_xml(root)


def _voting(vote: Vote) -> akoma.Voting:
    counts = vote.counts | vote.unreached | {"in_favour": vote.counts["for"]}
    return akoma.Voting(vote.id, bool(vote.passed), vote.needed, counts)


def _person(speech: Speech) -> str:
    """Return a speaker's id in the XML: a delegate's key, or else one from name and title."""
    return speech.delegate or slug(f"{speech.speaker} {speech.title}")


def _sections(body: Element, session: Session) -> None:
    """Add a section for each run of speeches and votes on the same item."""
    course: list[Speech | Vote] = [*session.speeches, *session.votes]
    course.sort(key=lambda element: element.at)
    for number, (item, entries) in enumerate(groupby(course, lambda element: element.item), 1):
        section = add(body, "debateSection", name="item", eId=f"dbsect_{number}")
        if item in session.item_by_id:
            add(section, "heading", session.item_by_id[item].title)
        for entry in entries:
            if isinstance(entry, Vote):
                result = word_result(LANGUAGES[0], session, entry)
                add(section, "narrative", result.sentence, eId=f"vote_{entry.id}")
            else:
                _speech(section, entry)
    if not course:  # the schema knows no empty debate
        add(add(body, "debateSection", name="item"), "narrative")


def _speech(section: Element, speech: Speech) -> None:
    ended = speech.at + timedelta(seconds=speech.seconds)
    spoken = add(
        section,
        akoma.SPOKEN_AS.get(speech.kind, "speech"),
        eId=f"speech_{speech.id}",
        by=f"#person_{_person(speech)}",
        startTime=speech.at.isoformat(),
        endTime=ended.isoformat(),
        status="verified" if speech.confirmed else "unknown",
    )
    add(spoken, "from", speech.speaker)
    for line in list(filter(None, speech.text.splitlines())) or [""]:
        add(spoken, "p", line)


def captions(session: Session, sitting: Sitting) -> bytes:
    """Return one cue a speech, timed from the opening of the sitting."""
    speeches = (entry for entry in session.speeches if entry.sitting == sitting.id and entry.text)
    spoken, cues = sorted(speeches, key=lambda entry: entry.at), ["WEBVTT"]
    for speech in spoken:
        start = max(0, int((speech.at - (sitting.opened_at or spoken[0].at)).total_seconds()))
        times = f"{_time(start)} --> {_time(start + max(speech.seconds, 1))}"
        cues.append(f"{_line(speech.id)}\n{times}\n<v {_line(speech.speaker)}>{_line(speech.text)}")
    return "".join(f"{cue}\n\n" for cue in cues).encode()


def _time(seconds: int) -> str:
    return f"{seconds // 3600:02}:{seconds // 60 % 60:02}:{seconds % 60:02}.000"


def _line(words: str) -> str:
    """Return a text on one line, escaped for WebVTT."""
    return escape(" ".join(words.split()), quote=False)
