"""Walks every form of office and portal, so that none can leave out the kits' protection."""

import re
from pathlib import Path

from hub.web.typed_text import UNSENT_PLACE
from office.kit.files import uploads
from office.kit.registry import pages
from office.kit.rendering import templates as office_templates
from office.papers.signing.plugin import whole_file
from portal.kit.handlers import LONG_FIELDS
from portal.kit.rendering import templates as portal_templates

ROOT = Path(__file__).parents[2]
POST_FORM = re.compile(r'<form\b[^>]*method="post".*?</form>', re.DOTALL)
TEXT_AREA = re.compile(r"<textarea\b[^>]*>")
SIGN_IN_AND_SEARCH = {f"doors/{name}.html" for name in ("parts", "pin", "staff", "manual_parts")}
REPLAY = "replay/frame.html"  # is shown only inside an office page
WITHOUT_FORMS = {"wall/base.html", REPLAY}


def sources(environment):
    loader = environment.loader
    return {name: loader.get_source(environment, name)[0] for name in loader.list_templates()}


def _names_owner_first(layout):
    before, call, _ = layout.partition("{{ owner_script() }}")
    return bool(call) and not re.search(r"\bdefer\b|\"module\"|block head", before)


def faults(name, source, *, portal):
    if "maxlength" in source and name not in SIGN_IN_AND_SEARCH:
        yield "cuts text: use data-chars"
    is_layout = "<!doctype" in source and name not in WITHOUT_FORMS
    if is_layout and not ("safe-forms.js" in source and UNSENT_PLACE in source):
        yield "lacks the kit's script, or the place for refused text"
    if "<!doctype" in source and not (portal or name == REPLAY or _names_owner_first(source)):
        yield "does not load the owner's script before its other deferred scripts"
    is_bare = name in WITHOUT_FORMS or any(f'extends "{it}"' in source for it in WITHOUT_FORMS)
    if is_bare and POST_FORM.search(source):
        yield "has a form in a layout without the kit"
    for tag in TEXT_AREA.findall(source) if portal else ():
        is_returned = any(f'name="{field}"' in tag for field in LONG_FIELDS)
        if "readonly" not in tag and not (is_returned and "data-chars" in tag):
            yield "has a text area without a limit, or outside LONG_FIELDS"


def test_every_form_is_protected():
    found, forms = [], 0
    for portal, environment in ((False, office_templates()), (True, portal_templates())):
        for name, source in sources(environment).items():
            forms += len(POST_FORM.findall(source))
            found += [(name, fault) for fault in faults(name, source, portal=portal)]
    assert found == []
    assert forms > 250


def test_only_uploads_by_scripts_go_around_the_kit():
    assert {page.path for page in pages() if "POST" in page.raw} <= {
        uploads.PATH,
        whole_file.UPLOAD,
    }


def test_no_handler_slices_typed_text():
    sliced = re.compile(r'form(?:\.get\(|\[)("\w+"|\w+).*[)\]]\[ ?: ?[\w.]+\]')
    found = {
        (file.parent.name, field.strip('"'))
        for file in (*ROOT.glob("office/**/*.py"), *ROOT.glob("portal/**/*.py"))
        for field in sliced.findall(file.read_text("utf-8"))
    }
    not_prose = {
        "code",
        "device",
        "listed",
        "locale",
        "offered",
        "remember",
        "reports",
        "size",
        "upload",
    }
    only_for_hints = {("counter", "said"), ("meetings", "text")}
    assert {pair for pair in found if pair[1] not in not_prose} == only_for_hints
