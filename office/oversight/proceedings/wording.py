"""Words the four papers from a meeting's account, always in Vietnamese.

They are the minutes, the notice of conclusions, the appraisal report and a hearing's conclusion.
"""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence

from msgspec import Struct
from msgspec.structs import replace

from hub.catalogue import text
from hub.meeting.kinds import ItemStage
from hub.meeting.sitting.attendance import ABSENT
from hub.meeting.sitting.names import fold
from hub.meeting.state.host_state import Body, Host, Note, NoteKind, Threshold
from hub.meeting.state.meeting import Meeting
from hub.record.shapes import ItemRecord
from office.decisions.record.account import Account, substitutes_at, to_local_time
from office.decisions.record.drafting import boxes, floor, sittings, votes
from office.decisions.record.drafting.wording import (
    SpeechText,
    Wording,
    as_clause,
    join_clauses,
    sentence,
)
from office.kit.formats import format_days_off
from office.oversight.proceedings.papers import Kind, MeetingPaperKey
from office.oversight.proceedings.results import Result, are_related, results_in
from office.sessions.meetings.rules import GUEST_ROLES
from office.text.official.document import Style
from office.text.official.texts import lower_first

# The council's terms in the sentences that a body's papers share with the council's minutes.
TERMS = {
    "Hội đồng nhân dân họp": "họp",
    "Hội đồng nhân dân": "cuộc họp",
    "kỳ họp": "cuộc họp",
    "Chủ tọa": "Chủ trì",
    "Đại biểu {name}": "{name}",
    "đại biểu": "thành viên",
}
TOPICS = ("authority", "lawfulness", "feasibility")  # what the appraisal of a draft must address
ADOPTING_VERBS = re.compile(
    r"^(?:(?:xem xét|thảo luận|cho ý kiến|thống nhất|đề nghị|trình|biểu quyết|về việc|và),? )*"
    r"(?:thông qua|biểu quyết):? (?:về )?",
    re.IGNORECASE,
)


class Fragment(Struct, frozen=True, omit_defaults=True):
    """A part of a paper, with one paragraph for each line of its text. An empty one is left out."""

    key: str
    text: str
    style: Style = Style.BODY
    item: str = ""
    note: str = ""  # it is changed by rewriting this note
    figures: bool = False  # it states counts from the journal, and cannot be changed
    hint: str = ""  # what to write into an empty line
    warning: str = ""  # the catalogue key of why it must be checked before signing


class BodyWording(Wording, frozen=True):
    """The wording of the council's minutes, with a body's terms in place of the council's.

    Terms are replaced before values are filled in, so that quoted words stay as they are.
    """

    def block(self, block: str, /, **values: object) -> str:
        """Return a standard sentence of the minutes in a body's terms, ignoring any rewording."""
        return self.word(f"record.block_{block}", **values)

    def word(self, key: str, /, **values: object) -> str:
        """Return a catalogue text with `TERMS` replaced and its values filled in."""
        template = text("vi", key, **{name: f"{{{name}}}" for name in values})
        for term, replacement in TERMS.items():
            if template.startswith(term):
                template = replacement.capitalize() + template.removeprefix(term)
            template = template.replace(term, replacement)
        return Wording(changed={key: template}).block(key, **values)


WORDING = BodyWording()


def say(key: str, /, **values: object) -> str:
    """Return the Vietnamese sentence `proceedings.text_<key>` with its values filled in."""
    return text("vi", f"proceedings.text_{key}", **values)


def upper_first(words: str) -> str:
    """Start with a capital, unless the first letter numbers a point."""
    return words if words[1:2] in (")", ".") else words[:1].upper() + words[1:]


def promiser(account: Account | Meeting, note: Note) -> str:
    """Return who is bound by a promise: the named body, or else its speaker."""
    speaker = account.people.get(note.speaker)
    return note.assignee or (speaker.title or speaker.name if speaker else "")


def with_terms(note: Note) -> str:
    """Return a note's words with who must act and by when, unless they already say so.

    These are only appended: the note's own words are never reordered.
    """
    *earlier, last = note.text.splitlines()
    names_speaker = note.kind is NoteKind.PROMISE or (note.kind is NoteKind.NOTE and note.speaker)
    body = "" if names_speaker else as_clause(note.assignee)
    day = format_days_off(note.due)
    due = "" if day in note.text else say("due", day=day)
    # A body that is named later in the text may only be asked to help.
    if body and not fold(note.text).startswith(fold(say("assigns", body=body)) + " "):
        last = f"{sentence(last)} {say('assignee', body=body)}"
    if due:
        last = f"{as_clause(last)}, {due}" if body else f"{sentence(last)} {upper_first(due)}"
    return "\n".join((*earlier, sentence(last)))


def printed_fragments(fragments: Sequence[Fragment]) -> list[Fragment]:
    """Return the fragments that are printed, which are those with words.

    An appraisal's topics on which nothing was written lose their headings, and the others are
    renumbered.
    """
    written = [
        fragment.key for fragment in fragments if fragment.key in TOPICS and fragment.text.strip()
    ]
    headings = [f"topic_{topic}" for topic in (*written, "details")] if written else []
    printed: list[Fragment] = []
    for fragment in fragments:
        if fragment.key in headings:
            number = f"{headings.index(fragment.key) + 1}."
            printed.append(replace(fragment, text=re.sub(r"^\d\.", number, fragment.text)))
        elif fragment.text and not fragment.key.startswith("topic_"):
            if fragment.key == "part_proposals" and printed[-1].key == "part_opinions":
                printed.append(Fragment("no_opinion", say("no_opinion")))
            printed.append(fragment)
    return printed


class Writer:
    def __init__(
        self, account: Account, host: Host, speech_texts: Mapping[str, SpeechText]
    ) -> None:
        self.account = account
        self.host = host
        self.speech_texts = speech_texts
        self.results = list(results_in(account))
        self.sitting = next(sitting for sitting in account.export.sittings if sitting.opened_at)
        self.facts = {
            "body": host.name,
            "lead": host.bodies[0].name,
            "day": WORDING.day(self.sitting.opened_at or ""),
            "chair": self._person(account.chair),
            "council": account.export.session.council,
        }

    def lines(
        self, paper: MeetingPaperKey, draft: str = "", submissions: str = ""
    ) -> list[Fragment]:
        """Return a paper's title, then its body. `draft` is the title of what is appraised."""
        if paper.kind is Kind.APPRAISAL:
            return list(self._appraisal(self.account.items[paper.item], draft, submissions))
        writers = {
            Kind.MINUTES: self._minutes,
            Kind.CONCLUSIONS: self._conclusions,
            Kind.HEARING: self._hearing,
        }
        return list(writers[paper.kind]())

    def _minutes(self) -> Iterator[Fragment]:
        yield Fragment("title", self.account.export.session.name)
        yield from self._attendance()
        yield self._line("part_business", Style.PART)
        events = self._events()
        for item in self.account.export.agenda:
            of_item = [fragment for fragment in events if fragment.item == item.id]
            of_item += self._notes(NoteKind.PROMISE, item.id)
            of_item += self._notes(NoteKind.CONCLUSION, item.id, say("chair_concludes"))
            yield self._heading(item, self.account.places[item.id])
            yield from self._course(item, discussed=bool(of_item))
            yield from sorted(of_item, key=lambda fragment: fragment.figures)
        general = [fragment for fragment in events if fragment.item not in self.account.items]
        general += self._notes(NoteKind.PROMISE, "")
        general += self._notes(NoteKind.CONCLUSION, "", say("chair_concludes"))
        if general:
            yield self._line("general", Style.HEADING)
            yield from general
        if closed := self.sitting.closed_at:
            yield Fragment("end", say("end", hour=WORDING.hour(closed), day=WORDING.day(closed)))

    def _conclusions(self) -> Iterator[Fragment]:
        yield Fragment("title", say("conclusions_title", **self.facts))
        yield self._line("held")
        yield from self._guests()
        yield self._line("concluded")
        yield from self._by_item(NoteKind.CONCLUSION)
        yield self._line("conclusions_end")

    def _appraisal(self, item: ItemRecord, draft: str, submissions: str) -> Iterator[Fragment]:
        about = lower_first(as_clause(draft or item.title))
        for verb in ("thẩm tra ", "biểu quyết ", "thông qua "):
            about = about.removeprefix(verb)
        if about.lower().startswith("nghị quyết"):
            about = f"dự thảo {upper_first(about)}"
        values = {**self.facts, "draft": about}
        yield Fragment("title", say("appraisal_title", **values), item=item.id)
        yield self._line("addressee", Style.CENTRED)
        if submissions:
            values["draft"] = say("draft_submitted", draft=about, submissions=submissions)
        yield Fragment("opening", say("appraisal_opening", **values), item=item.id)
        yield from self._guests()
        remarks = list(self._of_kind(NoteKind.NOTE, item.id))
        for note in filter(self._is_by_outsider, remarks):
            words = say(
                "outside_opinion", name=self._speaker(note.speaker), words=sentence(note.text)
            )
            yield Fragment(f"outside:{note.id}", upper_first(words), item=item.id)
        yield self._line("part_opinions", Style.PART)
        is_draft = not about.lower().startswith("báo cáo")
        opinions = [self._opinion(note) for note in remarks if not self._is_by_outsider(note)]
        for topic in TOPICS:
            if is_draft:
                yield self._line(f"topic_{topic}", Style.HEADING)
            yield Fragment(topic, "", item=item.id, hint=f"proceedings.hint_{topic}")
        if opinions and is_draft:
            yield self._line("topic_details", Style.HEADING)
        yield from opinions
        yield self._line("part_proposals", Style.PART)
        yield from (
            fragment for fragment in self._events() if fragment.figures and fragment.item == item.id
        )
        for result in self._results_on(item.id):
            if not result.vote or result.vote.item != item.id:
                yield self._result(result)
        yield from self._checked_notes(NoteKind.CONCLUSION, item.id)
        yield self._line("appraisal_end")

    def _opinion(self, note: Note) -> Fragment:
        """Return an opinion for an appraisal, without its speaker: the whole council reads it."""
        invited = any(GUEST_ROLES & set(person.roles) for person in self.account.people.values())
        may_be_guest = not note.speaker and (invited or self.account.link_guests)
        return Fragment(
            f"opinion:{note.id}",
            f"- {upper_first(sentence(note.text))}",
            item=note.item,
            warning="proceedings.warning_no_speaker" if may_be_guest else "",
        )

    def _hearing(self) -> Iterator[Fragment]:
        yield Fragment("title", say("hearing_title", **self.facts))
        yield from self._attendance()
        for kind in (NoteKind.NOTE, NoteKind.PROMISE, NoteKind.CONCLUSION):
            yield self._line(f"part_{kind}", Style.PART)
            yield from list(self._by_item(kind)) or [Fragment(f"none:{kind}", say("none"))]
        yield self._line("hearing_end")

    def _attendance(self) -> Iterator[Fragment]:
        account = self.account
        sitting = self.sitting
        yield self._line("part_who", Style.PART)
        yield Fragment(
            "began", say("began", hour=WORDING.hour(sitting.opened_at or ""), **self.facts)
        )
        online = say("online") if self.host.online else ""
        if venue := join_clauses((account.export.session.venue, online)):
            yield Fragment("venue", WORDING.block("venue", venue=venue))
        yield self._line("chair")
        yield Fragment("secretary", say("secretary", name=self._person(self.host.secretary)))
        for body in self.host.bodies:
            yield self._members(body)
        for fragment in sittings.opening(account, WORDING, sitting):
            if not fragment.key.startswith(("sitting:", "opened:", "quorum:")):
                yield Fragment(fragment.key, fragment.text, figures=fragment.figures)
        yield from self._guests(listed=substitutes_at(sitting))
        # Somebody who comes back in another browser is admitted a second time.
        if names := join_clauses(dict.fromkeys(account.link_guests)):
            yield Fragment("link_guests", say("link_guests", names=names))

    def _members(self, body: Body) -> Fragment:
        """Return the fragment that names a body's members who came, and says if they are a quorum.

        It names all who came at any time. Each vote states how many were present for it.
        """
        is_joint = len(self.host.bodies) > 1
        serving = self.account.rolls[self.sitting.id].delegates
        members = serving.intersection(body.members) if is_joint else serving
        names = [self.account.polite_name(key) for key in self._present() if key in members]
        counts = {"present": len(names), "total": len(members)}
        words = say("members", body=body.name, names=join_clauses(names) or "…", **counts)
        if body.rules.quorum is not Threshold.NONE:
            needed = body.rules.quorum.of(len(members))
            words += " " + say("quorum" if len(names) >= needed else "no_quorum", needed=needed)
        return Fragment(f"members:{body.key}", words, figures=True)

    def _present(self) -> list[str]:
        came = {entry.person for entry in self.sitting.attendance if entry.kind not in ABSENT}
        return [person for person in self.account.people if person in came]

    def _guests(self, listed: Iterable[str] = ()) -> Iterator[Fragment]:
        """Yield the fragment that names the guests, except those already `listed`."""
        named = self.account.delegates.union(listed)
        guests = (person for person in self._present() if person not in named)
        names = join_clauses(map(self._person, guests))
        yield Fragment(
            "guests", names and say("guests", names=names), hint="proceedings.hint_guests"
        )

    def _course(self, item: ItemRecord, *, discussed: bool) -> Iterator[Fragment]:
        """Yield the fragment that says who presented an item, or why it was not discussed."""
        words = ""
        if item.id in self.account.secret:
            yield Fragment(f"secret:{item.id}", WORDING.block("secret"), figures=True)
            return
        if item.stage is ItemStage.DROPPED:
            words = say("dropped")
        elif item.stage is ItemStage.PLANNED and not discussed:
            words = say("not_discussed")
        elif item.presenter:
            words = say("presented", name=item.presenter)
        yield Fragment(f"course:{item.id}", words, item=item.id, hint="proceedings.hint_presented")

    def _events(self) -> list[Fragment]:
        drafted = (
            *floor.paragraphs(self.account, WORDING, self.speech_texts),
            *boxes.paragraphs(self.account, WORDING),
            *votes.paragraphs(self.account, WORDING),
            *sittings.interruptions(self.account, WORDING),
        )
        speeches = dict(self._speeches())
        numbered = [
            (
                fragment.events[0],
                Fragment(
                    fragment.key,
                    speeches.get(fragment.key, fragment.text),
                    item=fragment.item,
                    figures=fragment.figures,
                ),
            )
            for fragment in drafted
        ]
        notes = (note for note in self.account.notes if note.kind is NoteKind.NOTE)
        numbered += [(int(note.id), self._note(note)) for note in notes]
        return [fragment for _, fragment in sorted(numbered, key=lambda pair: pair[0])]

    def _speeches(self) -> Iterator[tuple[str, str]]:
        """Yield the key and the words of each speech's fragment.

        Unless a speech is quoted, its speaker is named only once for an item, and not at all if a
        note names them with their words.
        """
        notes = (note for note in self.account.notes if note.kind is NoteKind.NOTE)
        named = {(note.speaker, note.item) for note in notes}
        for speech in self.account.export.speeches:
            turn = (speech.person, speech.item or "")
            is_quoted = speech.id in self.speech_texts and self.speech_texts[speech.id].text.strip()
            words = f"{self._speaker(speech.person)} {WORDING.word(f'record.speaks_{speech.kind}')}"
            yield (
                f"speech:{speech.id}",
                f"- {upper_first(words)}." if is_quoted or turn not in named else "",
            )
            named.add(turn)

    def _by_item(self, kind: NoteKind) -> Iterator[Fragment]:
        items = [item for item in self.account.export.agenda if self._section(kind, item.id)]
        for place, item in enumerate(items, 1):
            yield self._heading(item, place, kind)
            yield from self._section(kind, item.id)
        general = self._section(kind, "")
        if general and items:
            yield Fragment(f"general:{kind}", f"{len(items) + 1}. {say('general')}", Style.HEADING)
        yield from general

    def _section(self, kind: NoteKind, item: str) -> list[Fragment]:
        """Return an item's notes. Its conclusions follow the results of its votes."""
        if kind is NoteKind.NOTE:
            return self._notes(kind, item)
        results = self.results if kind is NoteKind.CONCLUSION else ()
        stated = [self._result(result) for result in results if result.item == item]
        return stated + self._checked_notes(kind, item)

    def _results_on(self, item: str) -> list[Result]:
        """Return the results on an item, on its parts, and on the items that it is a part of."""
        return [result for result in self.results if are_related(self.account, item, result.item)]

    def _result(self, result: Result) -> Fragment:
        vote = result.vote
        count = vote.tally.in_favour if vote and vote.tally else 0
        total = vote.frozen.total if vote and vote.frozen else 0
        title = as_clause(result.title)
        if result.outcome in ("adopted", "rejected"):  # these sentences have the verb already
            title = upper_first(ADOPTING_VERBS.sub("", title))
        words = say(f"result_{result.outcome}", title=title, count=count, total=total)
        if result.outcome == "adopted" and 2 * count == total and self.host.casting_voter:
            words += " " + say("casting_vote")
        key = f"decision:{result.item}:{vote.id}" if vote else f"dropped:{result.item}"
        return Fragment(key, words, item=result.item, figures=True)

    def _checked_notes(self, kind: NoteKind, item: str) -> list[Fragment]:
        """Return the fragments of an item's notes of one kind, each with its warning if any."""
        notes = self._of_kind(kind, item)
        return [replace(self._note(note), warning=self._warning(note)) for note in notes]

    def _warning(self, note: Note) -> str:
        """Return the catalogue key of why a note should be checked before signing, or "".

        It only warns, since a person must judge: "revise it and come back" rightly follows a
        rejection.
        """
        for result in self._results_on(note.item):
            if result.outcome != "adopted":
                return f"proceedings.warning_{result.outcome}"
        if note.kind is NoteKind.CONCLUSION and self._is_by_outsider(note):
            return "proceedings.warning_outsider"
        if note.due and note.due < to_local_time(self.sitting.opened_at or "").date().isoformat():
            return "proceedings.warning_past_due"
        return ""

    def _is_by_outsider(self, note: Note) -> bool:
        return bool(note.speaker) and note.speaker not in self.host.members

    def _speaker(self, key: str) -> str:
        """Name a speaker so that no reader takes a guest or substitute for a member."""
        name = self._person(key)
        if key in self.host.members:
            return name
        person = self.account.people.get(key)
        if person and person.represents:
            return say(
                "by_substitute", name=name, absent=self.account.polite_name(person.represents)
            )
        is_guest = person and GUEST_ROLES & set(person.roles)
        return say("by_guest" if is_guest else "by_non_member", name=name)

    def _heading(self, item: ItemRecord, place: int, part: str = "item") -> Fragment:
        """Return an item's numbered heading. A secret item's title is left out."""
        key = f"heading:{part}:{item.id}"
        if item.id in self.account.secret:
            title = WORDING.word("record.secret_item")
            return Fragment(key, f"{place}. {title}", Style.HEADING, figures=True)
        return Fragment(key, f"{place}. {upper_first(item.title)}", Style.HEADING, item.id)

    def _of_kind(self, kind: NoteKind, item: str) -> Iterable[Note]:
        """Return an agenda item's notes of one kind. An empty `item` means the general ones."""
        return (note for note in self.account.notes if (note.kind, note.item) == (kind, item))

    def _notes(self, kind: NoteKind, item: str, label: str = "") -> list[Fragment]:
        """Return the fragments of an item's notes of one kind, each beginning with any `label`."""
        return [self._note(note, label) for note in self._of_kind(kind, item)]

    def _note(self, note: Note, label: str = "") -> Fragment:
        """Return a note's fragment, which begins with who said or promised it, or with `label`."""
        if note.kind is NoteKind.PROMISE:
            label = say("promises", body=promiser(self.account, note) or "…")
        elif note.kind is NoteKind.NOTE and note.speaker:
            label = f"{self._speaker(note.speaker)}:"
        if note.kind is NoteKind.CONCLUSION and self._is_by_outsider(note):
            label = say("outside_proposal", name=self._speaker(note.speaker))
        words = "- " + upper_first(" ".join(filter(None, (label, with_terms(note)))))
        return Fragment(f"note:{note.id}", words, item=note.item, note=note.id)

    def _person(self, key: str) -> str:
        """Return a person's polite name and title, or "…" if they are unknown."""
        person = self.account.people.get(key)
        return (
            ", ".join(filter(None, (self.account.polite_name(key), person.title)))
            if person
            else "…"
        )

    def _line(self, key: str, style: Style = Style.BODY) -> Fragment:
        """Return the catalogue's sentence `key`, filled in with the meeting's facts."""
        return Fragment(key, say(key, **self.facts), style)
