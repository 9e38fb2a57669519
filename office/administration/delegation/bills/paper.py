"""The report on a draft law: comments by article, with identical ones joined."""

from collections.abc import Iterator, Sequence

from hub.web.requests import PageRequest
from office.administration.delegation.bills.articles import Article, article_of
from office.administration.delegation.bills.comments import comments_on
from office.administration.delegation.bills.register import BILLS
from office.administration.delegation.bills.tables import Bill, BillComment, bills
from office.kit.database.records import fetch_first
from office.kit.formats import parse_id
from office.kit.rights.groups import OFFICE
from office.kit.workspaces import serves_delegation
from office.papers.outgoing.issuers import Issuer
from office.papers.outgoing.series import DELEGATION
from office.papers.paperwork.drafts import PaperDraft, say
from office.text.official.document import Paragraph, Style


def load_report(request: PageRequest, key: str) -> PaperDraft | None:
    """Return the draft of the report on the bill whose id is `key`.

    Return None if there is no such bill, or the user does not work for the National Assembly
    delegation.
    """
    bill = fetch_first(request.db, Bill, bills.select().filter_by(id=parse_id(key)))
    if bill is None or key != str(bill.id) or not serves_delegation(request):
        return None
    comments = comments_on(request.db, bill)
    body = Issuer(DELEGATION, "", request.site.council()).letterhead
    opening = say("bills.paper_opening", body=body, title=bill.title, count=len(comments))
    basis = bill.basis and say("bills.paper_basis", basis=bill.basis.rstrip(".,;"))
    lines = (f"{basis} {opening}".strip(), *bill.summary.splitlines())
    return PaperDraft(
        type="report",
        title=say("bills.paper_title", title=bill.title),
        issuer=DELEGATION,
        facts=(
            Paragraph(say("sending.dear", body=bill.addressee), Style.CENTRED),
            *map(Paragraph, filter(None, lines)),
            *_by_article(comments),
        ),
        text=say("bills.paper_end", body=body),
        recipients=(bill.addressee, *say("bills.paper_recipients").splitlines()),
        parent=(bill.title, f"{BILLS.path}/{key}"),
        may_edit=request.user.may(OFFICE),
        lacks="" if comments else "bills.no_comments",
    )


def _by_article(comments: Sequence[BillComment]) -> Iterator[Paragraph]:
    """Yield a heading for each article, and each distinct comment with all its authors."""
    articles: dict[Article | None, dict[str, list[BillComment]]] = {}
    for comment in comments:
        wording = comment.text.casefold().rstrip(".")
        articles.setdefault(article_of(comment), {}).setdefault(wording, []).append(comment)
    for number, article in enumerate(articles, 1):
        heading = say("bills.on_article", article=str(article)) if article else say("bills.general")
        yield Paragraph(f"{number}. {heading}", Style.HEADING)
        for alike in articles[article].values():
            authors = "; ".join(dict.fromkeys(comment.author for comment in alike))
            lines = f"- {alike[0].text.rstrip('.')} ({authors}).".splitlines()
            yield from map(Paragraph, filter(None, lines))
