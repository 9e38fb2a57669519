"""The pages' environment renders what Jinja's own does, and keeps nothing between pages."""

from functools import partial
from itertools import count

import pytest
from jinja2 import DictLoader, Environment, pass_context
from markupsafe import Markup

from hub.web.templating import PageEnvironment

PARTS = {
    "inner": "{% macro name() %}{{ who }}{% endmacro %}",
    "outer": '{% from "inner" import name with context %}'
    "{% macro greet() %}<b>{{ name() }}</b>{% endmacro %}",
    "chosen": "{% macro greet() %}{% include part %}{% endmacro %}",
    "optional": '{% macro greet() %}{% include "absent" ignore missing %}{{ who }}{% endmacro %}',
    "plain": "{{ who }}",
    "counted": "{% set number = next_number() %}",
}
VALUES = {
    "who": "<An & 'Bình' \"Lê\">",
    "part": "plain",
    "safe": Markup("<i>"),
    "stop": partial(next, iter(())),
    "read": pass_context(lambda context, name: context[name]),
}


def environment(kind=PageEnvironment):
    return kind(loader=DictLoader(PARTS), autoescape=True)


@pytest.mark.parametrize(
    "source",
    [
        "{{ who }}{{ safe }}{{ 1 }}{{ none }}{{ [who] }}{{ who | e }}{{ who ~ safe }}",
        "{% set kept %}{{ who }}{% endset %}{{ kept }}{{ kept + who }}",
        "{% macro m(a) %}{{ a }}{{ caller() }}{% endmacro %}{% call m(who) %}<p>{% endcall %}",
        "{% for n in (1, 2) %}{% set x = n %}{{ read('x') }}{{ who.upper() }}{% endfor %}",
        "{{ stop() is undefined }}",
        *(
            f"{{% for who in ('a', 'b', 'a') %}}{{% import '{name}' as it with context %}}"
            "{{ it.greet() }}{% endfor %}"
            for name in ("outer", "chosen", "optional")
        ),
        '{% import "outer" as a with context %}{% set who = "new" %}'
        '{% import "outer" as b with context %}{% import "outer" as c %}'
        "{{ a.greet() }}{{ b.greet() }}{{ c.greet() }}",
    ],
)
def test_the_output_is_jinjas_own(source):
    ours, theirs = (environment(kind) for kind in (PageEnvironment, Environment))
    ours.auto_reload = False
    assert ours.from_string(source).render(VALUES) == theirs.from_string(source).render(VALUES)


def test_an_import_runs_once_for_a_page_and_again_for_the_next():
    ours, numbers = environment(), count(1).__next__
    ours.auto_reload = False
    page = ours.from_string('{% import "counted" as it with context %}{{ it.number }}' * 2)
    assert [page.render(next_number=numbers) for _ in range(2)] == ["11", "22"]
