"""A clerk who edits a paper's DOCX, uploads it, and answers the questions on it."""

import io
import subprocess

import docx
from lxml import html

REASON = "Hoàn thiện trong Word"


def edited(content, changes):
    """Return a DOCX with words replaced inside its runs."""
    file = docx.Document(io.BytesIO(content))
    for node in file.element.body.xpath(".//w:t"):
        for old, new in changes.items():
            node.text = node.text.replace(old, new)
    return saved(file)


def with_line(content, after, words):
    """Return a DOCX with a new paragraph below the one that has the words `after`."""
    file = docx.Document(io.BytesIO(content))
    above = next(paragraph for paragraph in file.paragraphs if after in paragraph.text)
    above._p.addnext(file.add_paragraph(words, "Body Text")._p)
    return saved(file)


def without_marks(content):
    """Return a DOCX as a program leaves it that keeps neither bookmarks nor custom XML."""
    file = docx.Document(io.BytesIO(content))
    for mark in file.element.body.xpath(".//w:bookmarkStart | .//w:bookmarkEnd"):
        mark.getparent().remove(mark)
    for id, link in list(file.part.rels.items()):
        if link.reltype.endswith("/customXml"):
            del file.part.rels[id]
    return saved(file)


def saved(file):
    file.save(content := io.BytesIO())
    return content.getvalue()


def resaved(contents, folder):
    """Return each DOCX as LibreOffice saves it."""
    names = [f"{number}.docx" for number in range(len(contents))]
    for name, content in zip(names, contents, strict=True):
        (folder / name).write_bytes(content)
    profile = f"-env:UserInstallation={(folder / 'profile').as_uri()}"
    command = ["soffice", profile, "--headless", "--convert-to", "docx", "--outdir", "out", *names]
    subprocess.run(command, cwd=folder, check=True, capture_output=True, timeout=250)
    return [(folder / "out" / name).read_bytes() for name in names]


def preview(visitor, page, content, *, form_at=""):
    """Upload a file on a paper's page, or on the page `form_at`, and return the answer."""
    visitor.open(form_at or page)
    [form] = html.fromstring(visitor.page).xpath(
        "//form[.//*[@type='file']][contains(@action, '/word')]"
    )
    files, headers = {"file": ("van-ban.docx", content)}, {"origin": visitor.origin}
    data = dict(form.form_values())
    return visitor._keep(visitor.browser.post(form.action, data=data, files=files, headers=headers))


def take(visitor, page, clashes="", **fields):
    """Send the preview's form. `clashes` is the choice for each clash."""
    action = f"{page}/word"
    inputs = html.fromstring(visitor.page).xpath("//form[@id='word']//input/@name")
    chosen = {name: clashes for name in inputs if name.startswith("clash:") and clashes}
    reason = {"reason": REASON} if "reason" in inputs else {}
    return visitor.fill_in(action, **chosen | reason | fields)


def upload(visitor, page, content, **fields):
    """Upload a file, take what its preview proposes, and open the page that follows."""
    assert preview(visitor, page, content).status_code == 200, visitor.text()
    visitor.follow(take(visitor, page, **fields))
    return visitor.text()


def questions(visitor):
    """Return the open questions of the page: for each one's id, its text and its choices."""
    found = {}
    for box in html.fromstring(visitor.page).xpath("//form[@id='settle']//fieldset[.//input]"):
        radios = box.xpath(".//input[@type='radio']")
        text = " ".join(" ".join(part.text_content() for part in box).split())
        found[radios[0].name.removeprefix("answer:")] = text, [it.get("value") for it in radios]
    return found


def answer(visitor, page, *choices, **values):
    """Answer each open question by the first of these choices that it offers.

    `values` are typed into the fields whose keys end with their names.
    """
    visitor.open(page)
    [form] = html.fromstring(visitor.page).xpath("//form[@id='settle']")
    data = {name: value or "" for name, value in form.form_values()}
    for id, (_, offered) in questions(visitor).items():
        data[f"answer:{id}"] = next(choice for choice in choices if choice in offered)
        data |= {f"reason:{id}": values["reason"]} if "reason" in values else {}
    data |= {name: values[key] for name in data if (key := name.rpartition(":")[2]) in values}
    headers = {"origin": visitor.origin}
    return visitor._keep(visitor.browser.post(form.action, data=data, headers=headers))


def keep_words(visitor, page):
    """Keep what was written wherever a paper's page asks, or else take the record's words."""
    visitor.open(page)
    if questions(visitor):
        visitor.follow(answer(visitor, page, "keep", "record", reason=REASON))
