"""The report on a draft law: comments by article, with identical ones joined."""

from collections.abc import Iterator, Sequence
from functools import partial

from sqlalchemy import RowMapping

from hub.catalogue import LANGUAGES, text
from office.delegation.bills.articles import Article, article_of
from office.official.document import Official, Paragraph, Style
from office.official.texts import place_of

say = partial(text, LANGUAGES[0])


def official_of(bill: RowMapping, comments: Sequence[RowMapping], letterhead: str) -> Official:
    opening = say("bills.paper_opening", body=letterhead, title=bill["title"], count=len(comments))
    basis = bill["basis"] and say("bills.paper_basis", basis=bill["basis"].rstrip(".,;"))
    lines = (f"{basis} {opening}".strip(), *bill["summary"].splitlines())
    return Official(
        kind=say("outgoing.type_report").upper(),
        title=say("bills.paper_title", title=bill["title"]),
        council=letterhead,
        place=place_of(letterhead),
        blocks=(
            Paragraph(say("sending.dear", body=bill["addressee"]), Style.CENTRED),
            *map(Paragraph, filter(None, lines)),
            *_by_article(comments),
            Paragraph(say("bills.paper_end", body=letterhead)),
        ),
        recipients=(bill["addressee"], *say("bills.paper_recipients").splitlines()),
    )


def _by_article(comments: Sequence[RowMapping]) -> Iterator[Paragraph]:
    articles: dict[Article | None, dict[str, list[RowMapping]]] = {}
    for row in comments:
        wording = row["text"].casefold().rstrip(".")
        articles.setdefault(article_of(row), {}).setdefault(wording, []).append(row)
    for number, article in enumerate(articles, 1):
        heading = say("bills.on_article", article=str(article)) if article else say("bills.general")
        yield Paragraph(f"{number}. {heading}", Style.HEADING)
        for alike in articles[article].values():
            authors = "; ".join(dict.fromkeys(row["author"] for row in alike))
            lines = f"- {alike[0]['text'].rstrip('.')} ({authors}).".splitlines()
            yield from map(Paragraph, filter(None, lines))
