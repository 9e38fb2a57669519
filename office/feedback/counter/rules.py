"""The kind and village that a person's words suggest, and how like an earlier report they are."""

import re
from collections import Counter
from collections.abc import Iterable

from office.kit.tables.words import plain
from office.petitions.triage.phrases import Found, Said, listed

_WORDS = {
    "road": "ổ gà, ổ voi, mặt đường, đường hỏng, sụt lún, nắp cống, cống, cầu tràn, cây cầu, "
    "lan can, biển báo, sạt lở",
    "power": "đèn đường, đèn, mất điện, cột điện, dây điện, chập điện, trạm biến áp",
    "waste": "rác, đổ rác, bãi rác, đốt rác, túi rác, ô nhiễm, nước thải, xả thải, mùi hôi, khói, "
    "tiếng ồn, xác động vật",
    "water": "nước giếng, giếng, nước máy, nước sạch, mất nước, ống nước, ngập, ngập úng",
    "land": "lấn chiếm, lấn đất, trái phép, không phép, vỉa hè, ranh đất, san lấp, đất đai",
}
CUES = tuple((it, kind) for kind, words in _WORDS.items() for it in listed(words))


def kind_in(words: str) -> Found | None:
    """Return the first cue of the kind that has the most."""
    found = Said(words).find(CUES)
    votes = Counter(it.meaning for it in found)
    return max(found, key=lambda it: votes[it.meaning], default=None)


def village_in(typed: str, names: Iterable[str]) -> str:
    """Return `Thôn Bến Đò` for `xom ben do`, or what was typed unless just one village fits."""
    found = [it for it in names if _bare(it) == _bare(typed)]
    return found[0] if len(found) == 1 else typed


def _bare(village: str) -> str:
    return re.sub(r"^(?:thon|xom|ban|ap|to dan pho|tdp|to) ", "", plain(village))


def likeness(words: str, other: str, *, same_kind: bool, same_village: bool) -> int:
    """Return 0 unless two signs agree: a kind alone is shared by too many."""
    shared = min(3, len(Said(words).pairs() & Said(other).pairs()))
    signs = shared + same_kind + same_village
    return signs if signs > 1 and (shared > 1 or same_kind) else 0
