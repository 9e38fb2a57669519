"""Compares a paper, as people have written it, with the paper as the record words it."""

import re
from collections import Counter
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from difflib import SequenceMatcher
from functools import cached_property
from itertools import zip_longest

from msgspec import Struct

from office.kit.fingerprints import fingerprint_of
from office.papers.paperwork.facts import RecordBlock, Rule, facts_in
from office.papers.paperwork.pairing import between, likeness, similar_pairs
from office.papers.paperwork.rewording import Severity, gives_work, judge, kinds_named
from office.papers.paperwork.tokens import (
    NEGATIONS,
    NUMBERING,
    find_run,
    keys_of,
    people_in,
    tokenize,
)
from office.papers.paperwork.vote_claims import states_a_count
from office.text.official.addressees import addressees_in
from office.text.official.document import Block, Paragraph, Picture
from office.text.official.inline_styles import display_block
from office.text.official.marks import format_mark, plain_text

LEAST_ALIKE = 0.3  # for one line to count as another's new wording
BARELY_ALIKE = 0.12  # for that, where no better line is near
SECOND_VERSION = 0.5  # for a new line to seem to repeat one of the record
_PLACE = re.compile(r"(?i)địa điểm|hội trường|phòng họp|trụ sở")


class Difference(Struct, frozen=True):
    severity: Severity
    recorded: str
    written: str
    part: str = "body"  # or "title", "recipients"
    moved: bool = False  # the same words stand in another place
    # The record's words are restored by putting `blocks` in the place of these written ones.
    start: int = 0
    end: int = 0
    blocks: tuple[Block, ...] = ()

    @property
    def id(self) -> str:
        """An id that stays the same for as long as both sides read the same."""
        return fingerprint_of((self.part, self.recorded, self.written, self.moved))


@dataclass
class _Group:
    """Lines of the record and the written lines that stand for them, as indexes."""

    recorded: list[int]
    written: list[int]
    start: int  # the place among the written lines, also if it has none


@dataclass(frozen=True)
class Comparison:
    record: Sequence[RecordBlock]
    body: Sequence[Block]
    titles: tuple[str, str] = ("", "")  # the record's and the written one
    recipients: tuple[Sequence[str], Sequence[str]] = ((), ())  # likewise
    quoted: Sequence[str] = ()  # words that its module knows to be the record's
    binding: Sequence[str] = ()  # such words that bind somebody: a body, a deadline
    names_appointment: bool = False  # a second day, hour or place would mislead its readers
    asks_about_work: bool = True  # False if tasks are made from the issued words themselves
    recommends: bool = False  # as a report does, whose "đề nghị" gives nobody work
    tasks_stay: bool = False  # the record is issued words, whose tasks do not follow a correction
    unchanged: Sequence[RecordBlock] = ()  # printed too, but not in `body`

    @cached_property
    def differences(self) -> list[Difference]:
        return [*self._in_title(), *self._in_body(), *self._in_recipients()]

    def restored_body(self, ids: Collection[str]) -> list[Block]:
        blocks = list(self.body)
        for difference in reversed(self.differences):
            if difference.part == "body" and difference.id in ids:
                blocks[difference.start : difference.end] = difference.blocks
        return blocks

    def restores_title(self, ids: Collection[str]) -> bool:
        return any(
            difference.part == "title" and difference.id in ids for difference in self.differences
        )

    def restored_recipients(self, ids: Collection[str], proposed: Sequence[str]) -> list[str]:
        """Return the recipients once the differences with these ids are undone.

        `proposed` are the recipients that the record has now, with the requested changes.
        """
        former, written = self.recipients
        missing = (
            difference
            for difference in self.differences
            if difference.part == "recipients" and difference.id in ids
        )
        added = (name for name in proposed if name not in former)
        names = dict.fromkeys((*added, *(difference.recorded for difference in missing), *written))
        # "Như trên" made recipients of the addressees, and so they go with a restored salutation.
        undone = (
            Paragraph(difference.written) for difference in self.differences if difference.id in ids
        )
        gone = {*former, *(name for line in undone for name in addressees_in(line))}
        return [name for name in names if name in proposed or name not in gone]

    @cached_property
    def _quoted(self) -> list[str]:
        """All words that are known to be the record's, with the proposed recipients' names."""
        return [
            *self.quoted,
            *self.binding,
            *(name for name in self.recipients[0] if len(keys_of(name)) > 1),
        ]

    def _in_title(self) -> Iterator[Difference]:
        recorded, written = self.titles
        if keys_of(recorded) == keys_of(written):
            return
        severity = self._judge_changed([RecordBlock(Paragraph(recorded), Rule.TEXT)], written)
        was, now = _specifics(recorded), _specifics(written)
        strangers = people_in(written) - people_in(recorded) - self._people_voted_on
        if self._people_voted_on and strangers:
            severity = Severity.FIXED
        elif was - now and now - was and not self._is_only_dropped(recorded, written):
            severity = max(severity, Severity.UNCLEAR)
        yield Difference(severity, recorded, written, "title")

    def _in_recipients(self) -> Iterator[Difference]:
        """Yield each missing and each added recipient.

        A missing one is serious if the record's words bind that body, since it must get the paper.
        """
        proposed, written = self.recipients
        listed = [keys_of(name) for name in written]
        for name in proposed:
            keys = keys_of(name)
            if all(find_run(other, keys) is None for other in listed):
                severity = Severity.CHANGED if self._is_bound(name) else Severity.WORDING
                yield Difference(severity, name, "", "recipients")
        for name in written:
            if name not in proposed and not name.startswith("Lưu"):
                yield Difference(Severity.WORDING, "", name, "recipients")

    def _is_bound(self, name: str) -> bool:
        """Return whether the record names a body in a task, or as one of a line's facts."""
        keys = keys_of(name)
        for line in (*self.unchanged, *self.record):
            tokens = tokenize(line.text)
            at = find_run([token.key for token in tokens], keys)
            if at is not None and line.rule is not Rule.COUNT:
                facts = facts_in(line, tokens, (*self.quoted, *self.binding))
                if line.rule is Rule.TASK or any(f.start <= at < f.end for f in facts):
                    return True
        return False

    @cached_property
    def _people_voted_on(self) -> set[str]:
        """The names of the people in the lines that were voted on."""
        voted = (line for line in (*self.unchanged, *self.record) if line.rule is Rule.VOTED)
        return people_in("\n".join(line.text for line in voted))

    def _in_body(self) -> Iterator[Difference]:
        """Yield the body's moved, changed, removed and added lines, in their order."""
        old, new = [_comparable(line.block) for line in self.record], [*map(_comparable, self.body)]
        steps = SequenceMatcher(None, old, new, autojunk=False).get_opcodes()
        gaps = [(range(a, b), range(c, d)) for how, a, b, c, d in steps if how != "equal"]
        removed = Counter(old[at] for olds, _ in gaps for at in olds)
        added = Counter(new[at] for _, news in gaps for at in news)
        moved = {text for text, count in removed.items() if added[text] == count}
        for olds, news in gaps:
            found = [self._moved(at, news.start, news.start) for at in olds if old[at] in moved]
            found += [
                self._moved(old.index(new[at]), at, at + 1) for at in news if new[at] in moved
            ]
            recorded = [at for at in olds if old[at] not in moved]
            written = [at for at in news if new[at] not in moved]
            groups = self._groups(recorded, written, news.stop)
            found += [self._judged(group, olds) for group in groups]
            yield from sorted(found, key=lambda difference: (difference.start, difference.end))

    def _moved(self, at: int, start: int, end: int) -> Difference:
        """Return the removal or the insertion of the record's line `at`, which was moved.

        A move matters, because a line may mean something else below another heading.
        """
        line = self.record[at]
        by_rule = {Rule.TEXT: Severity.WORDING, Rule.VOTED: Severity.VOTED}
        severity = by_rule.get(line.rule, Severity.UNCLEAR)
        blocks = (line.block,) if start == end else ()
        return Difference(severity, line.text, line.text, "body", True, start, end, blocks)

    def _groups(self, recorded: list[int], written: list[int], end: int) -> list[_Group]:
        """Match the recorded lines of a changed stretch with the written ones, by their words.

        A line may have been split, or two joined. `end` is the index that follows the stretch.
        """
        old = [set(keys_of(self.record[at].text)) for at in recorded]
        new = [set(keys_of(plain_text(self.body[at]))) for at in written]
        pairs = similar_pairs(old, new, LEAST_ALIKE)
        groups = [_Group([a], [b], 0) for a, b in pairs]
        result: list[_Group] = []
        for number, (olds, news) in enumerate(between(pairs, len(old), len(new))):
            loose_old, loose_new = list(olds), list(news)
            if number:
                _absorb(groups[number - 1], loose_old, loose_new, old, new, 0)
            if number < len(groups):
                _absorb(groups[number], loose_old, loose_new, old, new, -1)
            result += _group_overwritten(loose_old, loose_new, old, new)
            result += groups[number : number + 1]
        placed = []
        for group in reversed(result):
            places = sorted(written[b] for b in group.written)
            end = places[0] if places else end
            placed.append(_Group(sorted(recorded[a] for a in group.recorded), places, end))
        return placed[::-1]

    def _judged(self, group: _Group, gap: range) -> Difference:
        """Return a group's difference with its severity. `gap` is its stretch of the record."""
        lines = [self.record[at] for at in group.recorded]
        blocks = [self.body[at] for at in group.written]
        recorded = "\n".join(line.text for line in lines)
        written = "\n".join(map(plain_text, blocks))
        if not lines:
            severity = self._judge_added(written, gap)
        else:
            severity = self._judge_changed(lines, " ".join(map(plain_text, blocks)))
        if severity is Severity.VOTED and people_in(written) - self._people_voted_on:
            severity = Severity.FIXED if self._people_voted_on else severity
        if self.tasks_stay:
            is_task = gives_work(recorded) or gives_work(written)
            severity = Severity.WORK if is_task else Severity.WORDING
        if severity is Severity.WORK and not self.asks_about_work:
            severity = Severity.WORDING
        end = group.written[-1] + 1 if group.written else group.start
        restored = tuple(line.block for line in lines)
        return Difference(severity, recorded, written, start=group.start, end=end, blocks=restored)

    def _judge_changed(self, lines: Sequence[RecordBlock], written: str) -> Severity:
        """Return how serious it is that these lines of the record were reworded as `written`."""
        recorded, is_text = " ".join(line.text for line in lines), lines[0].rule is Rule.TEXT
        if isinstance(display_block(lines[0].block), Picture) and not is_text:
            return Severity.CHANGED
        if is_text and len(lines) == 1 and self._is_only_dropped(recorded, written):
            severity = Severity.UNCLEAR if self._is_binding(recorded) else Severity.WORDING
        else:
            severity = judge(lines, written, self._quoted)
        if self._has_counts and states_a_count(written) and not states_a_count(recorded):
            severity = max(severity, Severity.UNCLEAR)
        if severity > Severity.WORK:
            return severity
        is_work = gives_work(written, recommends=self.recommends)
        if is_work and (severity is Severity.WORK or not gives_work(recorded)):
            return Severity.WORK
        return min(severity, Severity.UNCLEAR)

    @cached_property
    def _has_counts(self) -> bool:
        """Whether the record gives the paper a count or a verdict."""
        return any(line.rule is Rule.COUNT for line in (*self.unchanged, *self.record))

    def _is_only_dropped(self, recorded: str, written: str) -> bool:
        """Return whether a proposed line was replaced by unrelated words, not by other facts.

        That is so if the new words are unlike it and name no date, body or the like where it did.
        """
        is_rewritten = likeness(set(keys_of(recorded)), set(keys_of(written))) < LEAST_ALIKE
        return is_rewritten and not kinds_named(recorded) & kinds_named(written)

    def _is_binding(self, recorded: str) -> bool:
        """Return whether a line holds any of the `binding` words."""
        keys = keys_of(recorded)
        return any(find_run(keys, keys_of(words)) is not None for words in self.binding)

    def _judge_added(self, written: str, gap: range) -> Severity:
        """Return how serious an added line is. `gap` is the stretch of the record at its place."""
        if any(line.rule is Rule.VOTED for line in self.record[max(0, gap.start - 1) : gap.stop]):
            return Severity.VOTED
        if gives_work(written, recommends=self.recommends):
            return Severity.WORK
        neighbours = self.record[max(0, gap.start - 1) : gap.stop + 1]
        in_list = any(
            neighbour.rule is not Rule.TEXT and _is_list_item(neighbour.text)
            for neighbour in neighbours
        )
        if in_list and _is_list_item(written):
            return Severity.UNCLEAR
        tokens = tokenize(written)
        words = {token.key for token in tokens}
        keys = [token.key for token in tokens]
        names_bound = any(find_run(keys, keys_of(name)) is not None for name in self._quoted)
        if names_bound and words & NEGATIONS:
            return Severity.UNCLEAR
        is_appointment = _PLACE.search(written) or any(t.kind in ("date", "time") for t in tokens)
        if self.names_appointment and is_appointment:
            return Severity.UNCLEAR
        protected = (line for line in (*self.unchanged, *self.record) if line.rule is not Rule.TEXT)
        for line in protected:
            repeats = likeness(words, set(keys_of(line.text))) >= SECOND_VERSION
            if repeats or (line.rule is Rule.COUNT and states_a_count(written)):
                return Severity.UNCLEAR
        return Severity.WORDING


def _group_overwritten(
    loose_old: list[int], loose_new: list[int], old: Sequence[set[str]], new: Sequence[set[str]]
) -> Iterator[_Group]:
    """Group the lines that are hardly alike: by any shared word, and then by their places."""
    pairs = similar_pairs([old[a] for a in loose_old], [new[b] for b in loose_new], BARELY_ALIKE)
    for (olds, news), pair in zip_longest(between(pairs, len(loose_old), len(loose_new)), pairs):
        if len(olds) == len(news):
            yield from (
                _Group([loose_old[a]], [loose_new[b]], 0) for a, b in zip(olds, news, strict=True)
            )
        else:
            yield from (_Group([loose_old[a]], [], 0) for a in olds)
            yield from (_Group([], [loose_new[b]], 0) for b in news)
        if pair:
            yield _Group([loose_old[pair[0]]], [loose_new[pair[1]]], 0)


def _absorb(
    group: _Group,
    loose_old: list[int],
    loose_new: list[int],
    old: Sequence[set[str]],
    new: Sequence[set[str]],
    side: int,
) -> None:
    """Move unpaired neighbours into a group while its other side has most of their words.

    `side` is the end of the unpaired lines that touches the group.
    """
    for loose, members, words, others, other_words in (
        (loose_new, group.written, new, group.recorded, old),
        (loose_old, group.recorded, old, group.written, new),
    ):
        while loose:
            covered = set().union(*(words[at] for at in members))
            spare = set().union(*(other_words[at] for at in others)) - covered
            wanted = words[loose[side]] - covered
            if not wanted or len(wanted & spare) < 0.6 * len(wanted):
                break
            members.append(loose.pop(side))


def _comparable(block: Block) -> str:
    """Return a block's words without the closing signs, which are set when it is typeset."""
    if isinstance(display_block(block), Picture):
        return format_mark(block)
    return plain_text(block).removesuffix("./.").rstrip(".;,")


def _is_list_item(line: str) -> bool:
    """Return whether a line begins with a bullet or number, and is no heading in capitals."""
    return bool(NUMBERING.match(line)) and not line.isupper()


def _specifics(line: str) -> set[str]:
    """Return the figures, names and negations in a line."""
    return {token.key for token in tokenize(line) if token.is_specific}
