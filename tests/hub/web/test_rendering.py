"""What the templates' own filters do."""

from markupsafe import Markup

from hub.web.rendering import links_only_if


def test_only_links_to_our_own_closed_pages_become_text():
    closed = '<a class="x" href="/closed?a=1&amp;b=2"><b>Kỳ họp</b></a>'
    kept = ' / <a href="/open">Mở</a> <a href="https://example.test/closed">Ngoài</a>'
    shown = links_only_if(Markup(closed + kept), lambda path: path != "/closed?a=1&b=2")
    assert shown == f"<b>Kỳ họp</b>{kept}"
    assert links_only_if('<a href="/open">', bool) == "&lt;a href=&#34;/open&#34;&gt;"
