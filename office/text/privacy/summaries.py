"""Tells whether the neutral summary of a denunciation would give its writer away.

Only somebody who knows the writer may learn whether a text points at them. For anybody else the
answer must be the same whoever wrote.
"""

import re
from unicodedata import normalize

from office.text.privacy.detection import flagged_kinds
from office.text.privacy.readings import Reading, read
from office.text.privacy.redaction import Writer, doubtful_spans, mask_writer
from office.text.privacy.sentences import Sentence, sentence_spans

_LANE = re.compile(
    r"(?i)\b(?:đường|duong|(?<!thành )(?<!thanh )ph[ốo]|ng[õo]|ng[áa]ch|h[ẻe]m|ki[ệe]t|x[óo]m"
    r"|(?<!nông )(?<!nong )th[ôo]n|[ấa]p|(?<!văn )bản|l[àa]ng|bu[ôo]n|tdp|tổ) (?:số )?(\w)"
)


def points_at(writer: Writer, text: str) -> bool:
    """Return whether a text has or may have a writer's name, numbers, street or hamlet."""
    text = normalize("NFC", text)
    is_named = mask_writer(writer, text, protected=True) != mask_writer(Writer(), text)
    return is_named or bool(doubtful_spans(writer, text))


def points_at_anybody(text: str) -> bool:
    """Return whether a text has any citizen's name or number, or any street or hamlet."""
    text = normalize("NFC", text)
    has_lane = any(lane[1].isupper() or lane[1].isdigit() for lane in _LANE.finditer(text))
    sentences = (Sentence(text, *span) for span in sentence_spans(text))
    return has_lane or bool(flagged_kinds([text])) or any(map(_has_given_name, sentences))


def _has_given_name(sentence: Sentence) -> bool:
    """Return whether a common given name has a capital that no compound, place or post explains."""
    return any(
        sentence.has("given", at)
        and sentence.is_capitalised(at)
        and not sentence.follows("posts", at)
        and read(sentence, at, at + 1) is not Reading.WORD
        and not (at == 0 and sentence.has("everyday", at) and not sentence.precedes("particles", 1))
        for at in range(len(sentence.words))
    )
