"""A template's layout stays out of its page, and formatting does not change the page."""

from pathlib import Path

import pytest
from jinja2 import DictLoader, TemplateSyntaxError

from hub.web.rendering import create_environment
from hub.web.whitespace import MARKER
from scripts.templates import layout
from scripts.templates.__main__ import main
from scripts.templates.layout import format_template


def render(source: str) -> str:
    return create_environment(DictLoader({})).from_string(source).render(word="a", rows=[0, 1])


@pytest.mark.parametrize(
    ("source", "page"),
    [
        ("<b>\n  {{ word }}\n</b>\n", "<b>a</b>"),
        (
            '<input\n  id="a"\n  {% if word %}\n    hidden\n  {% endif %}\n>',
            '<input id="a" hidden>',
        ),
        ('{{ word }}{{ " " }}\n<hr>\n\n  <hr>\n\n', "a <hr>\n<hr>\n"),
        ("{% raw %}\n<a>\n  <b>{% endraw %}", "\n<a>\n  <b>"),
    ],
)
def test_layout_is_not_output(source: str, page: str) -> None:
    assert render(f"{MARKER}\n{source}") == page


def test_a_template_without_the_marker_keeps_its_whitespace() -> None:
    assert render("<b>\n  {{ word }}\n</b>") == "<b>\n  a\n</b>"


def test_an_error_names_its_line() -> None:
    with pytest.raises(TemplateSyntaxError) as error:
        render(MARKER + "\n<p>\n\n  {% wrong %}")
    assert error.value.lineno == 4


@pytest.mark.parametrize("width", [10, 40, 120])
@pytest.mark.parametrize(
    "source",
    [
        "<p>x<b>{{ word }}</b> <i>y</i>z, {{ word }}s</p>\n<pre>\n  <b>a</b>  b\n</pre>",
        '{% for n in rows %}<a class="b {{ n }}"{% if n %} hidden{% endif %}/>\n{% endfor %}',
        "{% if not word %}<div>{% else %}<p>{% endif %}{{- word -}} </p>",
        '{{ {"a, b": {"c": " if ("}}["a, b"].c ~ word if word and rows else rows | join(", ") }}',
    ],
)
def test_formatting_keeps_the_page(
    source: str, width: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(layout, "WIDTH", width)
    formatted = format_template(source)
    assert render(formatted) == render(source)
    assert format_template(formatted) == formatted


def test_the_check_fails_until_the_file_is_formatted(tmp_path: Path) -> None:
    path = tmp_path / "page.html"
    path.write_text("<ul>{% for n in rows %}<li>{% endfor %}</ul>")
    assert main(["--check", str(path)]) == 1
    assert main([str(path)]) == 0
    assert path.read_text() == MARKER + "\n<ul>\n  {% for n in rows %}<li>{% endfor %}\n</ul>\n"
    assert main(["--check", str(path)]) == 0


@pytest.mark.parametrize("source", ["{% if a %}", "{% raw %}a{% endraw %}", "{{ ( }}"])
def test_a_file_that_cannot_be_formatted_is_left_alone(source: str, tmp_path: Path) -> None:
    path = tmp_path / "page.html"
    path.write_text(source)
    assert main([str(path)]) == 1
    assert path.read_text() == source
