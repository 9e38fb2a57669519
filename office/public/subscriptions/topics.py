"""What can be followed, and what it is called. Only public things have a name."""

from enum import StrEnum, auto
from functools import cached_property
from typing import NamedTuple

from sqlalchemy import Connection

from hub.catalogue import text
from hub.clock import localtime
from hub.errors import UserError
from hub.web.typed_text import within
from office.casework.feedback.intake import clean_input
from office.casework.petitions import usual_fields
from office.council.places.queries import commune_names, gazetteer
from office.council.places.rules import Gazetteer
from office.kit.formats import parse_id
from office.kit.tabular.words import normalize_text
from office.public.consultations import public as consultations
from office.public.news.public import CATEGORIES
from office.public.publishing.petitions.public import find_by_keys
from office.public.publishing.sessions.public import Delegate, current_delegates
from office.public.subscriptions.rules import MAX_WORDS, MIN_WORDS

THEME = "topic"  # in a link, it stands for a category, a field or words


class Kind(StrEnum):
    PETITION = auto()
    DRAFT = auto()
    DELEGATE = auto()
    COMMUNE = auto()
    FIELD = auto()
    CATEGORY = auto()
    WORDS = auto()


class Topic(NamedTuple):
    kind: str
    key: str


class Directory:
    def __init__(self, connection: Connection, now: int, language: str) -> None:
        self._connection, self._now, self._language = connection, now, language
        self._today = localtime(now).date()

    def find(self, kind: str, key: str) -> Topic:
        """Return the topic that a link or a form names, or raise `UserError`."""
        key = " ".join(within(clean_input(key), 500).split())
        if kind == THEME:
            fields = Kind.FIELD if key in self.fields else Kind.WORDS
            kind = Kind.CATEGORY if key in CATEGORIES else fields
        if kind == Kind.WORDS and not MIN_WORDS <= len(normalize_text(key)) <= MAX_WORDS:
            raise UserError("subscriptions.bad_words", least=MIN_WORDS, most=MAX_WORDS)
        if kind == Kind.COMMUNE and (commune := self._gazetteer.in_address(key, self._today)):
            key = str(commune.id)
        if kind in (Kind.COMMUNE, Kind.DRAFT):
            key = str(parse_id(key))
        if not self.name(Topic(kind, key)):
            raise UserError("subscriptions.no_subject")
        return Topic(kind, key)

    def title(self, topic: Topic) -> str:
        """Return the kind and the name, as in `Delegate: Lê Văn An`."""
        kind = text(self._language, f"subscriptions.kind_{topic.kind}")
        return f"{kind}: {self.name(topic) or text(self._language, 'subscriptions.not_public')}"

    def name(self, topic: Topic) -> str:
        key = topic.key
        match topic.kind:
            case Kind.PETITION:
                found = find_by_keys(self._connection, [key], self._now)
                return f"{key} · {found[0].title}" if found else ""
            case Kind.DRAFT:
                draft = consultations.consultation(self._connection, parse_id(key))
                return draft.title if draft else ""
            case Kind.DELEGATE:
                return self.delegates[key].name if key in self.delegates else ""
            case Kind.COMMUNE:
                commune = self._gazetteer.by_id.get(parse_id(key))
                return self._gazetteer.on(commune, self._today).title if commune else ""
            case Kind.CATEGORY:
                return self.categories.get(key, "")
        is_field = topic.kind == Kind.FIELD and key in self.fields
        return key if is_field or topic.kind == Kind.WORDS else ""

    @cached_property
    def categories(self) -> dict[str, str]:
        return {name: text(self._language, f"news.category_{name}") for name in CATEGORIES}

    @cached_property
    def fields(self) -> list[str]:
        return [field.name for field in usual_fields.list_fields(self._connection)]

    @cached_property
    def communes(self) -> dict[int, str]:
        return commune_names(self._connection)

    @cached_property
    def delegates(self) -> dict[str, Delegate]:
        return {
            delegate.key: delegate for delegate in current_delegates(self._connection, self._now)
        }

    @cached_property
    def _gazetteer(self) -> Gazetteer:
        return gazetteer(self._connection)
