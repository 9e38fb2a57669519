"""Find English texts that would say "1 items", "1 are" or "item(s)"."""

import re
from collections.abc import Iterator

from hub.catalogue import PLURAL_FORMS

# After these placeholders a word in -s is a verb ("{name} asks"). Any other may be a count.
NOT_COUNTS = re.compile(
    "answer|body|by|code|council|data|day|deputy|device|file|folder|group|host|id|name|names|new"
    "|notation|number|other|page|period|place|sender|serial|session|speaker|this|time|title|type"
    "|typed|value|version|what|who|words|year"
)
# Words that end a counted phrase, or end in -s without being a plural.
OTHER_WORDS = r"(?:and|as|at|by|does|for|has|in|is|its|ms|of|on|or|this|to|was)\b"
BEFORE_PLURAL = re.compile(
    rf"\{{(\w+)\}}\s(?:(?!{OTHER_WORDS})[a-z'-]+\s)?"
    rf"(?!{OTHER_WORDS})(?:[a-z]+s|people|are|were|have)\b"
)
VERB_AFTER_FORMS = re.compile(rf"{PLURAL_FORMS.pattern}\s(?:are|were|have)\b")
BRACKETED_ENDING = re.compile(r"\w+\((?:s|es|ies)\)(?!:/)")


def problems(text: str) -> Iterator[str]:
    counted = [
        match for match in BEFORE_PLURAL.finditer(text) if not NOT_COUNTS.fullmatch(match[1])
    ]
    for match in (*counted, *VERB_AFTER_FORMS.finditer(text), *BRACKETED_ENDING.finditer(text)):
        yield f"says “{match[0]}”; give both forms, as in {{count:item|items}}"
    placeholders = re.findall(r"\{(\w+)\}", text) or ["count"]
    for match in PLURAL_FORMS.finditer(text):
        if match["name"] not in placeholders:
            yield f"chooses a form by {match['name']}, which is not one of its placeholders"
