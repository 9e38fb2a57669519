"""What the leak test plants and allows for `office.public.news` and its public pages."""

from office.kit.changes import change
from office.public.news import markup, operations
from office.public.news.photos import resize, save_photo
from office.public.news.queries import get_draft
from office.public.news.tables import ArticleText, State
from tests.hub.auth.hall import THE_HUB
from tests.office.public.news.editing import WORD, camera_photo
from tests.office.public.publishing.council import soon

MARKED = {}
NOT_CRAWLED = {}


def plant(council):
    papers, now = council.papers, council.office.hub.clock.now()
    file = save_photo(papers.office, papers.settings, resize(camera_photo()), now)
    body = markup.clean(WORD) + f'<figure><img src="{markup.PHOTOS}/{file}.jpg" alt="Ảnh"></figure>'
    paths = []
    with change(papers.office, THE_HUB, now) as tx:

        def add(kind, title, shows_at=None):
            text = ArticleText(title=title, body=body, category="other" if kind == "news" else "")
            id = operations.create(tx.connection, kind, now, text, state=State.REVIEW)
            if shows_at is not None:
                operations.approve(tx, get_draft(tx.connection, id), shows_at)
            paths.extend([f"/{kind}/{id}", f"/{kind}/{id}/photos/{file}.jpg"])
            return get_draft(tx.connection, id)

        for kind in ("news", "pages"):
            add(kind, "Báo cáo zzchoduyet")
            add(kind, "Báo cáo zzhengio", soon(3))
            operations.take_down(tx, add(kind, "Báo cáo zzdago", now), only_waiting=False)
            draft = add(kind, "Báo cáo cử tri", now)
            edited = ArticleText(title="Báo cáo zzbansua", body=body, category=draft.category)
            operations.edit(tx, draft, edited)
    return paths
