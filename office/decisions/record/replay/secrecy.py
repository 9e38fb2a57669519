"""Takes the items that are state secrets today out of what screens were sent then.

The journal cannot forget them. So whatever belongs to such an item is dropped from the parts, and
every text that was ever written under it is struck wherever else it was copied to.
"""

import re
from collections.abc import Iterator
from typing import TYPE_CHECKING, Any

from msgspec.structs import replace

from hub.meeting.state.meeting import Meeting

if TYPE_CHECKING:
    from office.decisions.record.replay.contents import Contents

STRUCK = "Nội dung mật"  # in the language of the programme it stands in
WORDY = frozenset({"title", "text", "topic", "reason", "points", "parts", "scene", "place"})
TEXTS = (WORDY - {"scene"}) | {"resolution", "withdrawn", "dropped"}
SHORTEST_QUOTE = 12  # a shorter text may be part of any other by chance
_TOKEN = re.compile(r"[a-z0-9_./-]*|[A-Z]+[0-9]+")


def words_in(value: object, name: str = "") -> Iterator[str]:
    """Yield the texts that people wrote, at any depth of a JSON value."""
    if isinstance(value, dict):
        for key, inner in value.items():
            yield from words_in(inner, key)
    elif isinstance(value, list | tuple):
        for inner in value:
            yield from words_in(inner, name)
    elif isinstance(value, str) and name in TEXTS:
        yield value


class Secrets:
    def __init__(self, items: frozenset[str], end: Meeting, contents: Contents) -> None:
        self.items = items
        # A vote need not name the item under which it is held.
        self.votes = {
            entry.vote for entry in contents.entries if entry.vote and entry.item in items
        }
        written = {text for item in items for text in contents.words.get(item, ())}
        self._words = (written | set(self._question_texts(end))) - {""}
        self._quotes = [text for text in self._words if len(text) >= SHORTEST_QUOTE]

    def _question_texts(self, end: Meeting) -> Iterator[str]:
        """Yield the texts of questions on secret items, which are handed in in advance."""
        groups = {key for key, group in end.questioning.groups.items() if group.item in self.items}
        yield from (end.questioning.groups[key].title for key in groups)
        for question in end.questioning.questions.values():
            if question.item in self.items or question.group in groups:
                yield from (question.topic, question.text)

    def redact_items(self, meeting: Meeting) -> Meeting:
        """Return the meeting in which the secret items keep only their place and progress."""
        blank: dict[str, Any] = {"title": STRUCK, "presenter": "", "resolution": "", "reason": ""}
        secret = {
            key: replace(meeting.items[key], **blank) for key in self.items & {*meeting.items}
        }
        return replace(meeting, items=meeting.items | secret) if secret else meeting

    def text(self, text: str) -> str:
        """Return a text, or `STRUCK` if it is or quotes something written under a secret item."""
        return (
            STRUCK if text in self._words or any(quote in text for quote in self._quotes) else text
        )

    def redact_parts(self, parts: dict[str, Any]) -> dict[str, Any]:
        """Return a screen's parts without secrets. A part that is wholly secret becomes empty."""
        if not self.items:
            return parts
        kept = self._redact(parts)
        return {name: kept.get(name, {}) for name in parts}

    def _redact(self, value: Any, name: str = "") -> Any:
        """Return a JSON value without its secret objects and texts. `name` is its key."""
        if isinstance(value, dict):
            gone = {key for key, inner in value.items() if self._is_secret(inner)}
            gone |= self.votes if name == "past" else set()  # one's own ballots, by vote
            kept = {
                key: self._redact(entry, key) for key, entry in value.items() if key not in gone
            }
            return _prune_orders(kept, value)
        if isinstance(value, list | tuple):
            return [self._redact(entry, name) for entry in value if not self._is_secret(entry)]
        # Ids and the protocol's own words stay, whatever somebody has typed as a reason.
        is_prose = isinstance(value, str) and (name in TEXTS or not _TOKEN.fullmatch(value))
        return self.text(value) if is_prose else value

    def _is_secret(self, value: object) -> bool:
        """Return whether a JSON object belongs to a secret item or to a vote on one."""
        if not isinstance(value, dict):
            return False
        if "vote" in value and value.keys() & {"changes", "manifest"}:  # one's ballot, or a box
            return str(value["vote"]) in self.votes
        is_vote = "form" in value and "title" in value and value.get("id") in self.votes
        return is_vote or ("id" in value and str(value.get("item")) in self.items)


def _prune_orders(kept: dict[str, Any], whole: dict[str, Any]) -> dict[str, Any]:
    """Return `kept` with the ids of dropped objects removed from its ordering lists.

    Those are the lists whose names end in "order". `whole` is the object before redaction.
    """
    gone = {
        key
        for name, collection in kept.items()
        if isinstance(collection, dict)
        for key in whole[name].keys() - collection.keys()
    }
    orders = (name for name in kept if name.endswith("order") and isinstance(kept[name], list))
    return kept | {name: [key for key in kept[name] if key not in gone] for name in orders}
