"""Published news, an article that awaits approval, and the three ready pages."""

from msgspec.structs import replace

from hub.web.users import Site
from nghitruong.demo.office.feedback_pictures import picture
from nghitruong.demo.office.registers import CLERK
from office.kit.changes import change
from office.public.news import markup, operations
from office.public.news.photos import resize, save_photo
from office.public.news.public import NEWS, PAGES
from office.public.news.queries import get_draft
from office.public.news.ready_pages import READY_PAGES, ready_page
from office.public.news.tables import ArticleText, State

AUTHOR = "VP02"
PUBLISHED = (
    ArticleText(
        category="voters",
        title="Cử tri quan tâm nước sạch và đường giao thông nông thôn",
        summary="Các Tổ đại biểu đã tiếp xúc cử tri trước kỳ họp thường lệ.",
        body="<p>Đại biểu báo cáo dự kiến chương trình kỳ họp và nghe ý kiến cử tri.</p>"
        "<h2>Những việc cử tri nêu nhiều nhất</h2><ul><li>Nước sạch cho các xã vùng cao.</li>"
        "<li>Đường liên thôn xuống cấp sau mùa mưa.</li></ul>",
    ),
    ArticleText(
        category="supervision",
        title="Khảo sát việc sửa đường theo kiến nghị của cử tri",
        summary="Đoàn khảo sát đến tận nơi để đối chiếu báo cáo với kết quả thực tế.",
        body="<p>Đoàn đã kiểm tra các đoạn đường mà cử tri phản ánh tại kỳ họp trước.</p>{photo}"
        "<p>Đoàn đề nghị <strong>hoàn thành phần việc còn lại trước mùa mưa</strong>.</p>",
    ),
)
IN_REVIEW = ArticleText(
    category="notices",
    title="Mời cử tri theo dõi phiên chất vấn",
    body="<p>Phiên chất vấn và trả lời chất vấn được truyền trực tiếp trên cổng.</p>",
)


def add_demo_data(site: Site) -> None:
    now, resized = site.now(), resize(picture("road", mended=True).getvalue())
    file = save_photo(site.office, site.auth.settings, resized, now)
    photo = (
        f'<figure><img src="{markup.PHOTOS}/{file}.jpg" alt="Mặt đường có một mảng mới vá">'
        "<figcaption>Đoạn đường thôn sau khi được sửa</figcaption></figure>"
    )
    with change(site.office, CLERK, now) as tx:
        articles = [replace(it, body=it.body.format(photo=photo)) for it in PUBLISHED]
        texts: list[tuple[str, ArticleText, str | None]] = [(NEWS, it, None) for it in articles]
        texts += [(PAGES, ready_page(tx.connection, it, now), it) for it in READY_PAGES]
        for kind, text, source in texts:
            id = operations.create(tx.connection, kind, now, text, editor=AUTHOR, source=source)
            operations.approve(tx, get_draft(tx.connection, id))
        operations.create(tx.connection, NEWS, now, IN_REVIEW, editor=AUTHOR, state=State.REVIEW)
