"""Find what is cut, covered or squeezed on a tablet, desk or wall, as the browser has drawn it."""

from collections.abc import Iterable
from pathlib import Path
from typing import NamedTuple

from playwright.async_api import Page

from tests.support.browsing import pictured

# These may end in an ellipsis, because their whole text is one press away or was just shown.
SHORTENED = (
    ".ag .tx, .seats-of, .am .folded, .rd-what > span, .rd-item > span, .rd-source > span,"
    " .c2, .stage.vote:not(.prepared) .long, .undo small, .gl .long, .desk .ps .mt, .mt.group,"
    " .af-tile figcaption, .af.unheard .af-frame, q, .rd-subject, .w-short-line,"
    " .top .who, .rd-amendments, .rd-question .say small"
)
# A document's pages and the desk's preview of the wall are pictures.
SKIPPED = ".vh, .leaf, .w-preview, .idle, svg, select, textarea"
# A vote's choices and the fields of a plain paper count are all in sight at once.
UNSCROLLED = ".ch, .stage:not(.has-sheet) .count input"
_FAULTS = """async ([shortened, skipped, unscrolled]) => {
  document.body.getBoundingClientRect(); // layout starts the loading of fonts
  await document.fonts.ready;
  await new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)));
  const root = document.querySelector('dialog[open], .cover') ?? document.body;
  const rem = parseFloat(getComputedStyle(document.documentElement).fontSize);
  const screen = {left: 0, top: 0, right: innerWidth, bottom: innerHeight};
  const faults = new Set();
  const shared = (a, b) => ({left: Math.max(a.left, b.left), right: Math.min(a.right, b.right),
    top: Math.max(a.top, b.top), bottom: Math.min(a.bottom, b.bottom)});
  const isEmpty = (a) => a.right - a.left <= 1 || a.bottom - a.top <= 1;
  const tooWide = (a, b) => a.left < b.left - 1.5 || a.right > b.right + 1.5;
  const tooHigh = (a, b) => a.top < b.top - 1.5 || a.bottom > b.bottom + 1.5;
  const cached = (find, known = new Map()) => (one) =>
    known.has(one) ? known.get(one) : known.set(one, find(one)).get(one);
  const boxOf = cached((one) => {
    const {overflow, overflowY, position, clipPath, display} = getComputedStyle(one);
    const drawn = display !== 'contents', clips = drawn && overflow !== 'visible';
    return {
      name: one.classList[0] ?? one.localName, frame: one.getBoundingClientRect(), position, clips,
      holds: clips || one.matches('button, .key, header, footer'), scrolled: one.scrollTop,
      scrolls: clips && /auto|scroll/.test(overflowY) && one.scrollHeight > one.clientHeight + 1,
      shortens: clips && one.closest(shortened), hides: clipPath === 'inset(50%)', drawn,
    };
  });
  const around = cached((one) => !one || one === document.body ? []
    : [boxOf(one), ...boxOf(one).position === 'fixed' ? [] : around(one.parentElement)]);
  const isShown = (one) => !one.closest(skipped) && !around(one).some(({hides}) => hides)
    && one.checkVisibility({opacityProperty: true, visibilityProperty: true});
  const nameOf = (one) => one.textContent.trim().slice(0, 30) || one.getAttribute('class');

  // Each line of text, trimmed to the height of its letters; each key, field, icon and picture.
  const marks = [], texts = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) {
    const {data, parentElement: at} = texts.currentNode, range = new Range();
    if (!data.trim() || !isShown(at)) continue;
    range.selectNode(texts.currentNode);
    const lines = [...range.getClientRects()].filter((line) => !isEmpty(line));
    const name = data.trim().slice(0, 30), words = data.trim().split(/[\\s/-]+/).length;
    if (new Set(lines.map(({top}) => top)).size > words) faults.add(`"${name}" breaks in a word`);
    for (const {left, right, top, bottom, height} of lines)
      marks.push({name, at, left, right, top: top + height / 5, bottom: bottom - height / 5});
  }
  const things = 'button, .key, input, video, .ic:not(.rd-field *), .level-bars';
  for (const at of root.querySelectorAll(things)) {
    const box = at.getBoundingClientRect();
    if (!isEmpty(box) && isShown(at.matches('svg') ? at.parentElement : at))
      marks.push({name: nameOf(at), at, ...shared(box, box)});
  }

  // What a list has scrolled away can be reached, so from there on the list's own box is judged.
  const pageScrolls = getComputedStyle(document.body).overflowY === 'auto';
  for (const mark of marks) {
    let box = mark;
    mark.seen = shared(mark, screen);
    for (const {name, frame, clips, holds, scrolls, scrolled, shortens} of around(mark.at)) {
      if (clips) mark.seen = shared(mark.seen, frame);
      if (scrolls && box.top >= frame.top - scrolled - 1.5)
        box = {...box, top: frame.top, bottom: frame.bottom};
      if (shortens) box = shared(box, frame);
      if (holds && !isEmpty(box) && (tooWide(box, frame) || tooHigh(box, frame)))
        faults.add(`"${mark.name}" is cut by .${name}`);
    }
    if (!isEmpty(box) && (tooWide(box, screen) || (!pageScrolls && tooHigh(box, screen))))
      faults.add(`"${mark.name}" is off the screen`);
  }

  // A list's heading that stays in place covers the rows that scroll beneath it.
  const stays = (one) => around(one).find(({position}) => position === 'sticky');
  const apart = (a, b) => !a.contains(b) && !b.contains(a) && stays(a) === stays(b);
  const inSight = marks.filter(({seen}) => !isEmpty(seen));
  inSight.forEach((a, place) => {
    for (const b of inSight.slice(place + 1))
      if (!isEmpty(shared(a.seen, b.seen)) && apart(a.at, b.at))
        faults.add(`"${a.name}" lies on "${b.name}"`);
    const {left, right, top, bottom} = a.seen;
    const above = document.elementFromPoint((left + right) / 2, (top + bottom) / 2);
    const opaque = above && getComputedStyle(above).backgroundColor.startsWith('rgb(');
    if (opaque && apart(above, a.at) && isShown(above))
      faults.add(`"${a.name}" is covered by .${boxOf(above).name}`);
  });

  for (const edge of [...root.querySelectorAll('.edge')].filter(isShown))
    if (tooHigh(boxOf(edge).frame, screen)) faults.add('the desk edge is off the screen');

  for (const one of root.querySelectorAll(unscrolled))
    for (const {name} of around(one).filter(({scrolls}) => scrolls))
      faults.add(`.${name} must be scrolled to see all of .${boxOf(one).name}`);

  const lists = new Set(marks.flatMap(({at}) => around(at)).filter(({scrolls}) => scrolls));
  const plans = [...root.querySelectorAll('.plan')].filter(isShown).map(boxOf);
  const pages = [...root.querySelectorAll('.scroller, .rd-pages, .lines, .review')].map(boxOf);
  const least = [[lists, 3 * rem], [plans, 6 * rem], [pages, Math.min(innerHeight / 3, 8 * rem)]];
  for (const [boxes, height] of least)
    for (const {name, frame, drawn} of boxes)
      if (drawn && frame.height < height)
        faults.add(`.${name} is only ${Math.round(frame.height)} px high`);
  return [...faults];
}"""


class Size(NamedTuple):
    """A window in CSS pixels, and the browser's default font size."""

    width: int
    height: int
    font: int = 16

    def __str__(self) -> str:
        return f"{self.width}x{self.height}@{self.font}"


async def layout_faults(page: Page, *also_shortened: str) -> list[str]:
    """Return what is cut, covered, broken inside a word or left with too little room."""
    shortened = ", ".join((SHORTENED, *also_shortened))
    found: list[str] = await page.evaluate(_FAULTS, [shortened, SKIPPED, UNSCROLLED])
    return found


async def faults_at(page: Page, sizes: Iterable[Size], picture: Path) -> list[str]:
    """Resize the page to each size and return its faults there. It stays at the last size."""
    browser = await page.context.new_cdp_session(page)
    faults = []
    for size in sizes:
        await browser.send("Page.setFontSizes", {"fontSizes": {"standard": size.font}})
        await page.set_viewport_size({"width": size.width, "height": size.height})
        faults += [f"{picture.name} at {size}: {fault}" for fault in await layout_faults(page)]
        await pictured(page, picture.with_name(f"{picture.name}-{size}.png"))
    await browser.detach()
    return faults
