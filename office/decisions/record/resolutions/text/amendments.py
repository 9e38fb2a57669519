"""Applies amendments to a draft. Places are those of the draft as the delegates read it."""

import re
from collections.abc import Sequence

from office.decisions.record.resolutions.text.fragments import (
    LETTERS,
    Fragment,
    below,
    mark_in,
    parse_blocks,
    rewritten,
    units_of,
)
from office.decisions.record.resolutions.text.orders import Order, Verb
from office.sessions.documents.compare.clauses import Place

_MARKED = ("Điều {}. {}", "{}. {}", "{}) {}")


class Doubt(Exception):
    """An amendment needs a person's decision. The argument ends the catalogue key of the reason."""


class Amending:
    """A draft under amendment. It keeps its numbers until all orders are carried out.

    An act's orders are `literal`, unlike a delegate's: they mean every occurrence of a phrase, and
    a clause with all its points.
    """

    def __init__(self, draft: Sequence[Fragment], *, literal: bool = False) -> None:
        self._literal = literal
        self.fragments = list(draft)
        self._units = units_of(draft)
        self._touched: set[str] = set()

    def nearest(self, place: Place | None) -> str:
        """Return the key of the fragment at a place, or else of the unit above it."""
        for level in range(place.level if place else 0, 0, -1):
            if heads := self._heads(Place(*(place or ())[:level])):
                return self._wording_of(heads[0])
        return ""

    def _wording_of(self, head: str) -> str:
        """Return the key of the fragment that has a unit's words.

        An article without clauses has them in the paragraph below its heading.
        """
        keys = [key for key, unit in self._units.items() if unit.place == self._units[head].place]
        return keys[1] if keys[1:] and self._units[head].level == 1 else head

    def carry_out(self, order: Order, stem: str) -> list[str]:
        """Apply an order, and return the keys of the changed fragments. Raise Doubt if unclear.

        The keys of new fragments begin with `stem`.
        """
        if order.verb in (Verb.REPLACE, Verb.INSERT):
            keys = self._reword(order)
        elif not order.place.article:
            raise Doubt("no_place")
        else:
            keys = self._add(order, stem) if order.verb is Verb.ADD else self._rewrite(order, stem)
        self._touched.update(keys)
        return keys

    def _heads(self, place: Place) -> list[str]:
        """Return the keys of the fragments that begin the unit at a place."""
        return [key for key, unit in self._units.items() if unit.level and unit.place == place]

    def _within(self, place: Place) -> list[str]:
        """Return the keys of all fragments of the unit at a place.

        Raise Doubt unless there is one.
        """
        if place.level and len(self._heads(place)) != 1:
            raise Doubt("no_place")
        level = place.level
        return [key for key, unit in self._units.items() if unit.place[:level] == place[:level]]

    def _reword(self, order: Order) -> list[str]:
        """Replace a phrase or insert words beside it, and return the changed keys."""
        keys = set(self._within(order.place))
        old = re.compile(rf"(?<!\w)(?<!\d[.,]){re.escape(order.old)}(?!\w|[.,]\d)")
        hits = [p for p in self.fragments if p.key in keys for _ in old.finditer(p.text)]
        if not hits or (hits[1:] and not self._literal):
            raise Doubt("many_times" if hits else "not_found")
        new, changed = order.new, {}
        if order.verb is Verb.INSERT:
            new = f"{new} {order.old}" if order.before else f"{order.old} {new}"
        for fragment in hits:
            text = new.join(old.split(fragment.text))
            text = re.sub(r",(?=[,;.])", "", re.sub(r" +(?=[ ,;.:])", "", text)).strip()
            if not text.strip(",;.:"):
                raise Doubt("unclear")
            changed[fragment.key] = fragment.saying(text)
        self.fragments[:] = [changed.get(fragment.key, fragment) for fragment in self.fragments]
        return list(changed)

    def _rewrite(self, order: Order, stem: str) -> list[str]:
        """Rewrite or remove a whole unit, and return the changed keys."""
        keys = self._within(order.place)
        if self._touched.intersection(keys):
            raise Doubt("collides")
        spots = [at for at, fragment in enumerate(self.fragments) if fragment.key in keys]
        end = self._past_additions(spots[-1] + 1, order.place.level + 1)
        if len(spots) != end - spots[0]:  # another amendment has added to it
            raise Doubt("collides")
        fragments: list[Fragment] = []
        if order.verb is Verb.REWRITE:
            is_whole = self._literal and order.new.endswith((".", ";"))
            if len(keys) > 1 and len(parse_blocks(order.new)) == 1 and not is_whole:
                raise Doubt("unclear")  # the heading alone, or all of it?
            fragments = rewritten(self.fragments[spots[0]], _with_number(order), stem)
        self.fragments[spots[0] : spots[-1] + 1] = fragments
        return [*keys, *(fragment.key for fragment in fragments if fragment.key not in keys)]

    def _past_additions(self, end: int, level: int) -> int:
        """Move an index past what amendments have added there, at this level or below."""
        units = units_of(self.fragments)
        for fragment in self.fragments[end:]:
            if fragment.key in self._units or 0 < units[fragment.key].level < level:
                break
            end += 1
        return end

    def _add(self, order: Order, stem: str) -> list[str]:
        place = order.place
        if self._heads(place) and not (order.fresh or order.after):  # or words added to it?
            raise Doubt("unclear")
        follows = below(place, place.level, order.after or _before(place.own))
        keys = self._within(follows) if follows.level == place.level else []
        spots = [at for at, fragment in enumerate(self.fragments) if fragment.key in keys]
        if not spots:
            raise Doubt("no_place")
        end = self._past_additions(spots[-1] + 1, place.level)
        annex, blocks = self.fragments[spots[-1]].annex, parse_blocks(_with_number(order))
        fragments = [Fragment(f"{stem}-{at}", block, annex) for at, block in enumerate(blocks)]
        self.fragments[end:end] = fragments
        return [fragment.key for fragment in fragments]


def _with_number(order: Order) -> str:
    level, mark = mark_in(order.new)
    if mark and (level, mark[1]) != (order.place.level, order.place.own):
        raise Doubt("unclear")
    return order.new if mark else _MARKED[order.place.level - 1].format(order.place.own, order.new)


def _before(number: str) -> str:
    """Return the number that comes before another: 2 before 3 and 2a, d before đ."""
    if number.isdecimal():
        return str(int(number) - 1)
    return number[:-1] or LETTERS[: max(LETTERS.find(number), 0)][-1:]
