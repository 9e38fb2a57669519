"""Decides what a citizen may read of a text that somebody else has written."""

import re
from collections.abc import Collection, Sequence
from unicodedata import normalize

from msgspec import Struct

from hub.meeting.sitting.names import fold
from office.text.privacy.addresses import street_length
from office.text.privacy.detection import Segment, mask_answer, mask_flagged, segments
from office.text.privacy.mentions import given_names
from office.text.privacy.redaction import MASK, Writer, mask_writer, names_of

_DOOR = re.compile(r"\d.*")
_SENTENCE_END = re.compile(r"[.;!?]\s|\n")
_STREET = re.compile(r"(?:\W+\w+){0,2}")


class Reader(Struct, frozen=True):
    """A sender with their own `words`, and the `others` who sent something about the matter."""

    own: Writer = Writer()
    words: str = ""
    others: Sequence[Writer] = ()

    def __repr__(self) -> str:
        return "Reader(…)"  # no traceback or log gets the values

    def checked(self, text: str, *, cleared: bool = False) -> str:
        """Return a text as this reader may see it.

        The other senders are masked, and so is flagged personal data that is not the reader's own.
        A text is `cleared` if a person has published it, or has written it to this reader alone: it
        then stays whole unless it names another sender.
        """
        masked = text
        for other in self.others:
            if is_named(other, masked):
                masked = mask_writer(other, masked)
        if cleared and masked == text:
            return text
        parts = segments(masked)
        foreign = {at for at, part in enumerate(parts) if part.kind and not self._owns(parts, at)}
        own = {at for at in foreign if self._is_own_illness(parts, at, foreign)}
        return _masked(parts, foreign - own)

    def answer(self, original: str, wording: str, *, cleared: bool) -> str:
        """Return an answer as this reader may see it, given its `wording` for the public.

        They read the original, unless a clerk has taken out more than the check finds: that may be
        somebody else's. `cleared` says that the wording is published.
        """
        whole, unedited = self.checked(original), mask_answer(original)
        if whole == normalize("NFC", original):  # nothing in it is somebody else's
            hides_own = any(part.kind and part.text not in wording for part in segments(original))
            if hides_own or wording == unedited:
                return whole
        elif wording == mask_flagged(unedited) or (wording == unedited and not cleared):
            return whole
        return self.checked(wording, cleared=cleared)

    def _is_own_illness(self, parts: Sequence[Segment], at: int, foreign: Collection[int]) -> bool:
        """Return whether a flagged part is the reader's own illness.

        It is not if its sentence has somebody else. Otherwise it is if the sentence names the
        reader, or if they are the only sender and nobody else was mentioned before.
        """
        if parts[at].kind != "health":
            return False
        others = {index for index in foreign if parts[index].kind in ("name", "address")}
        shown = [MASK if index in others else part.text for index, part in enumerate(parts)]
        before, after = "".join(shown[:at]), "".join(shown[at:])
        opening = _SENTENCE_END.split(before)[-1]
        if MASK in opening + _SENTENCE_END.split(after)[0]:
            return False
        since_other = before.rpartition(MASK)[2]
        if self.words and not self.others:
            return since_other == before or is_named(self.own, since_other)
        return is_named(self.own, opening)

    def _owns(self, parts: Sequence[Segment], at: int) -> bool:
        own, (found, kind) = self.own, parts[at]
        if kind == "name":
            is_own = any(f" {fold(name)}".endswith(f" {fold(found)}") for name in names_of(own))
            is_own = is_own or mask_writer(own, f"bà {found}") == f"bà {MASK}"
            return is_own or bool(re.search(rf"\b{re.escape(found)}\b", self.words))
        if kind == "number" and own.phone and _figures(found) == _figures(own.phone):
            return True
        if kind == "address":  # the flag ends at the number, and the street tells the house
            door, street = _DOOR.search(found), _STREET.match(parts[at + 1].text)
            found = (door[0] if door else found) + (street[0] if street else "")
        given = " ".join((own.address, own.phone, own.email, self.words))
        return kind != "health" and _spaced(found) in _spaced(given)


def is_named(writer: Writer, text: str) -> bool:
    """Return whether a text has a writer's name, address, number or e-mail address."""
    if writer.email and writer.email.lower() in text.lower():
        return True
    # A report may have hundreds of senders, so the slow masks run only on a likely text.
    ends = [word for name in names_of(writer) for word in given_names(name)]
    ends += _spaced(writer.address.partition(",")[0]).split()[-1:]
    ends += filter(
        None, (re.sub(r"\D", "", number)[-4:] for number in (writer.phone, writer.id_number))
    )
    bare = _spaced(text).replace(" ", "")
    if not any(end in bare for end in ends):
        return False
    return mask_writer(writer, text) != mask_writer(Writer(), text)


def without_person(writer: Writer, text: str) -> str:
    """Mask a writer, and the addresses, numbers and illnesses in a text that names them."""
    if not is_named(writer, text):
        return text
    parts = segments(mask_writer(writer, text))
    return _masked(parts, {at for at, part in enumerate(parts) if part.kind not in ("", "name")})


def _masked(parts: Sequence[Segment], hidden: Collection[int]) -> str:
    """Join the parts with a mask for the hidden ones. A hidden house takes its street along."""
    shown = [MASK if at in hidden else part.text for at, part in enumerate(parts)]
    for at in hidden:
        if parts[at].kind == "address":
            shown[at + 1] = shown[at + 1][street_length(shown[at + 1]) :]
    return "".join(shown)


def _figures(phone: str) -> str:
    return re.sub(r"\D", "", phone).removeprefix("84").removeprefix("0")


def _spaced(text: str) -> str:
    words = re.findall(r"\w+", fold(text))
    return f" {' '.join(words)} "
