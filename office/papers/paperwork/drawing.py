"""What the macros of `parts.html` need to draw a paper's blocks and their changes."""

from base64 import b64encode
from itertools import groupby

from office.sessions.documents.compare.rules import diff_words
from office.text.official.document import Paragraph, Picture
from office.text.official.inline_styles import runs_of


def marked_runs(was: str, paragraph: Paragraph) -> list[tuple[str, list[str]]]:
    """Split a paragraph into stretches with HTML tags: "b", "i", "u", and "ins" for new words.

    Words are new if the earlier text, `was`, does not have them.
    """
    runs = runs_of(paragraph)
    if was == paragraph.text:
        return [(words, list(look)) for words, look in runs]
    looks = (look for words, look in runs for _ in words)
    return [
        ("".join(letters), ["ins"] * new + list(look))
        for stretch, new in diff_words(was, paragraph.text)[1]
        for look, letters in groupby(stretch, lambda _: next(looks, ""))
    ]


def picture_url(picture: Picture) -> str:
    """Return a picture as a data URL, so that it is seen by exactly those who see its page."""
    kind = "png" if picture.png.startswith(b"\x89PNG") else "jpeg"
    return f"data:image/{kind};base64,{b64encode(picture.png).decode()}"
