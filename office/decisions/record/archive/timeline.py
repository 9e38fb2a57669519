"""The session's moments in order, worded for the list and display of the archive's page."""

from collections.abc import Iterator, Mapping
from datetime import datetime
from pathlib import Path

from msgspec import Struct
from msgspec.structs import replace

from hub.meeting.base import HALL
from hub.meeting.media.clips import Subject
from hub.meeting.rules.thresholds import percent as share
from hub.record.shapes import SittingRecord, SpeechRecord
from hub.record.vote_shapes import FrozenRecord, TallyRecord, VoteRecord
from office.decisions.record.account import Account, Happening, to_local_time
from office.decisions.record.archive.recordings import Spoken
from office.decisions.record.drafting.repeats import status_note, with_status
from office.decisions.record.drafting.votes import unreached_clauses, vote_paragraphs
from office.decisions.record.drafting.wording import DraftParagraph, Wording
from office.decisions.record.recordings.storage import unrecorded_in
from office.kit.rendering import format_percent
from office.sessions.session.paper.verifiable import brief, notice

PAUSES = {
    "SittingOpened": "opened",
    "SittingSuspended": "suspended",
    "SittingResumed": "resumed",
    "SittingClosed": "closed",
}


class Moment(Struct, frozen=True, kw_only=True, omit_defaults=True):
    """One moment. Times are milliseconds.

    `label` and `detail` are shown in the list, and the rest on the hall display.
    """

    at: int
    kind: str
    label: str
    number: int = 0
    until: int = 0
    place: int = 0
    detail: str = ""
    kicker: str = ""
    title: str = ""
    verdict: str = ""
    passed: bool = False
    bars: tuple[tuple[str, str, int, int], ...] = ()  # choice, its name, its count, of how many
    notes: tuple[str, ...] = ()
    said: str = ""
    words: tuple[tuple[str, float], ...] = ()
    clip: str = ""


class Timeline:
    """Builds the moments from an account, its transcripts and its clips by archive path."""

    def __init__(
        self, account: Account, wording: Wording, spoken: Spoken, clips: Mapping[str, Path]
    ):
        self.account, self.wording, self.word, self.spoken = account, wording, wording.word, spoken
        self.clips = {path.rpartition("/")[2]: path for path in clips}
        self.files = clips
        self.rooms = {room.id: room.name for room in account.export.rooms if room.id != HALL}

    def data(self) -> dict[str, object]:
        account, export = self.account, self.account.export
        moments = [
            *filter(None, map(self._happening, account.happenings)),
            *map(self._speech, export.speeches),
            *(moment for sitting in export.sittings for moment in self._closed_doors(sitting)),
        ]
        return {
            "sittings": [
                self._sitting(sitting, sitting.opened_at)
                for sitting in export.sittings
                if sitting.opened_at
            ],
            "items": {account.places[item.id]: self._title(item.id) for item in export.agenda},
            "moments": sorted(moments, key=lambda moment: (moment.at, moment.number)),
        }

    def _sitting(self, sitting: SittingRecord, opened: str) -> dict[str, object]:
        """Return a sitting's label, with its date, and its start and end in milliseconds."""
        day, until = to_local_time(opened), sitting.closed_at or self.account.export.head.at
        date = f"{day.day}/{day.month}"
        label = sitting.title if date in sitting.title else f"{sitting.title} · {date}"
        return {"label": label, "at": _time(opened), "until": _time(until)}

    def _title(self, item: str) -> str:
        """Return an item's title, or a placeholder for a secret one."""
        secret = item in self.account.secret
        return self.word("record.secret_item") if secret else self.account.items[item].title

    def _happening(self, happening: Happening) -> Moment | None:
        """Return the moment for an event, or None if the page does not show it."""
        at, place = _time(happening.at), self.account.places.get(happening.item, 0)
        base = Moment(at=at, kind="", label="", number=happening.number, place=place)
        if happening.name in PAUSES:
            label = self.word(f"archive.sitting_{PAUSES[happening.name]}")
            return replace(base, kind="sitting", label=label, title=label)
        if happening.name == "ItemStarted" and place:
            title, kicker = self._title(happening.item), self.word("archive.item", place=place)
            notes = (self.account.items[happening.item].presenter,)
            shown = replace(base, kicker=kicker, title=title, notes=notes)
            return replace(shown, kind="item", label=f"{kicker}: {title}")
        vote = self.account.votes.get(happening.vote)
        return self._vote(happening.name, vote, base) if vote else None

    def _vote(self, event: str, vote: VoteRecord, base: Moment) -> Moment | None:
        """Return the moment for a vote's opening, annulment or result; None for other events."""
        base = replace(base, title=vote.title, detail=vote.title)
        if event == "VoteOpened":
            label, clip = self.word("archive.vote_opened"), f"{Subject.VOTE}-{vote.id}.mp3"
            until = _time(vote.declared_at or vote.annulled_at or self.account.export.head.at)
            form = self.word(f"record.form_{vote.form}").capitalize()
            notes = (notice(self.wording.language) if vote.box else form,)
            shown = replace(base, kicker=label, notes=notes, clip=self.clips.get(clip, ""))
            return replace(shown, kind="vote", label=label, until=until)
        if event in ("VoteAnnulled", "BoxLost"):
            label = self.word("archive.vote_annulled")
            return replace(base, kind="annulled", label=label, kicker=label, notes=(vote.reason,))
        if event not in ("ResultDeclared", "SheetDeclared"):
            return None
        label, kicker = self.word("archive.declared"), self.word("archive.result")
        label = with_status(label, vote, self.wording.language)
        shown = self._result(vote, replace(base, kind="result", label=label, kicker=kicker))
        box = [brief(vote.box, self.wording.language)] if vote.box else []
        return replace(shown, notes=(*shown.notes, *box))

    def _result(self, vote: VoteRecord, base: Moment) -> Moment:
        if not (vote.result and vote.tally and vote.frozen):
            lines = vote_paragraphs(
                self.account, self.wording, vote, DraftParagraph(key="", text="", events=())
            )
            return replace(base, passed=True, notes=tuple(line.text for line in lines)[1:])
        verdict = self.word("archive.adopted" if vote.result.passed else "archive.rejected")
        verdict = with_status(verdict, vote, self.wording.language)
        tally, frozen = vote.tally, vote.frozen
        bars = tuple(
            (choice, self.word(f"archive.choice_{choice}"), getattr(tally, choice), frozen.total)
            for choice in ("in_favour", "against", "abstain")
        )
        shown = replace(base, verdict=verdict, passed=vote.result.passed, bars=bars)
        notes = (
            *self._figures(vote, tally, frozen),
            status_note(self.account, self.wording, vote),
        )
        return replace(shown, notes=tuple(filter(None, notes)))

    def _figures(
        self, vote: VoteRecord, tally: TallyRecord, frozen: FrozenRecord
    ) -> tuple[str, ...]:
        got = {
            "count": tally.in_favour,
            "share": format_percent(share(tally.in_favour, frozen.total)),
        }
        needed = self.word("archive.needed", needed=frozen.needed, base=frozen.base, **got)
        rest = self.word("archive.not_voting", silent=vote.silent, absent=frozen.absent)
        invalid = tally.invalid and self.wording.block("count_invalid", count=tally.invalid)
        apart = (rest, unreached_clauses(self.wording, vote), invalid or "")
        return needed, " · ".join(filter(None, apart))

    def _speech(self, speech: SpeechRecord) -> Moment:
        account, (speech_text, words) = self.account, self.spoken.get(speech.id, (None, []))
        kind = self.word(f"record.speaks_{speech.kind}").capitalize()
        kind = " · ".join(filter(None, (kind, self.rooms.get(speech.room))))
        asked = (
            question.text for question in account.export.questions if speech.id in question.asked
        )
        promised = (
            promise.text for promise in account.export.promises if promise.answer == speech.id
        )
        machine = (
            self.word("archive.by_machine") if speech_text and not speech_text.confirmed else ""
        )
        clip = self.clips.get(f"{Subject.SPEECH}-{speech.id}.mp3", "")
        seconds = unrecorded_in(self.files[clip]) if clip else 0
        holes = (self.word("office.recordings_unrecorded", seconds=seconds),) if seconds else ()
        return Moment(
            at=_time(speech.started_at),
            until=_time(speech.ended_at or account.export.head.at),
            kind="speech",
            number=int(speech.id),
            place=account.places.get(speech.item or "", 0),
            label=account.name_of(speech.person),
            detail=kind,
            kicker=kind,
            title=account.name_of(speech.person),
            notes=(account.people[speech.person].title, *asked, *promised, machine, *holes),
            said=speech_text.text if speech_text else "",
            words=tuple((word.text, word.start) for word in words),
            clip=clip,
        )

    def _closed_doors(self, sitting: SittingRecord) -> Iterator[Moment]:
        """Yield a moment for each time that a sitting went into private, or came out of it."""
        closed, opened = self.word("archive.doors_closed"), self.word("archive.doors_opened")
        last = self.account.export.head.number  # so that it follows the sitting's opening
        for stretch in sitting.private:
            yield Moment(
                at=_time(stretch.since), kind="doors", label=closed, title=closed, number=last
            )
            if stretch.until and stretch.until != sitting.closed_at:
                yield Moment(at=_time(stretch.until), kind="doors", label=opened, title=opened)


def _time(moment: str) -> int:
    return round(datetime.fromisoformat(moment).timestamp() * 1000)
