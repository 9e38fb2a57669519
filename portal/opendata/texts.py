"""Published debates and resolutions in Akoma Ntoso, and the words of a sitting as WebVTT."""

from __future__ import annotations

from datetime import timedelta
from html import escape
from itertools import groupby
from typing import TYPE_CHECKING
from xml.etree.ElementTree import Element

from office.publishing.sessions.public import Session, Sitting, Speech, Vote
from office.record.archive import akoma
from office.record.archive.akoma import add
from office.record.archive.holdings import slug

if TYPE_CHECKING:
    from office.official.document import Official
    from portal.opendata.formats import Files
    from portal.opendata.published import Published


def acts(public: Published) -> Files:
    """A resolution that was entered by its number has no text."""
    return {f"{it.key}.xml": act(it.official) for it in public.resolutions if it.official}


def debates(public: Published) -> Files:
    return {f"{it.id}.xml": debate(it) for it in public.sessions if it.speeches or it.votes}


def all_captions(public: Published) -> Files:
    return {
        f"{one.id}-{place}.vtt": captions(one, sitting)
        for one in public.sessions
        for place, sitting in enumerate(one.sittings, 1)
        if any(it.text and it.sitting == sitting.id for it in one.speeches)
    }


def act(official: Official) -> bytes:
    return akoma.resolution_xml(official, official.council, official.day, slug(official.number))


def debate(session: Session) -> bytes:
    """Return the speeches and votes in the order of time, under their items."""
    opened = (str(it.opened_at) for it in session.sittings if it.opened_at)
    day = next(opened, session.starts or str(session.published))[:10]
    root = Element("debate", name="session")
    meta = akoma.add_meta(root, f"debate/{slug(session.council)}/{day}/{slug(session.name)}", "vi")
    akoma.add_votings(meta, [_voting(it) for it in session.votes if it.counts])
    references = akoma.add_references(meta, session.council)
    for person, name in {_person(it): it.speaker for it in session.speeches}.items():
        href = f"/ontology/person/vn/{person}"
        add(references, "TLCPerson", eId=f"person_{person}", href=href, showAs=name)
    akoma.add_preface(root, session.name, session.mark)
    _sections(add(root, "debateBody"), session)
    return akoma.as_xml(root)


def _voting(vote: Vote) -> akoma.Voting:
    counts = vote.counts | {"in_favour": vote.counts["for"]}
    return akoma.Voting(vote.id, bool(vote.passed), vote.needed, counts)


def _person(speech: Speech) -> str:
    return speech.delegate or slug(f"{speech.speaker} {speech.title}")


def _sections(body: Element, session: Session) -> None:
    course: list[Speech | Vote] = [*session.speeches, *session.votes]
    course.sort(key=lambda it: it.at)
    for number, (item, own) in enumerate(groupby(course, lambda it: it.item), 1):
        section = add(body, "debateSection", name="item", eId=f"dbsect_{number}")
        if item in session.item_by_id:
            add(section, "heading", session.item_by_id[item].title)
        for it in own:
            if isinstance(it, Vote):
                add(section, "narrative", it.title, eId=f"vote_{it.id}")
            else:
                _speech(section, it)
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
    own = (it for it in session.speeches if it.sitting == sitting.id and it.text)
    spoken, cues = sorted(own, key=lambda it: it.at), ["WEBVTT"]
    for it in spoken:
        start = max(0, int((it.at - (sitting.opened_at or spoken[0].at)).total_seconds()))
        times = f"{_time(start)} --> {_time(start + max(it.seconds, 1))}"
        cues.append(f"{_line(it.id)}\n{times}\n<v {_line(it.speaker)}>{_line(it.text)}")
    return "".join(f"{it}\n\n" for it in cues).encode()


def _time(seconds: int) -> str:
    return f"{seconds // 3600:02}:{seconds // 60 % 60:02}:{seconds % 60:02}.000"


def _line(words: str) -> str:
    return escape(" ".join(words.split()), quote=False)
