// Draws a black bar on a page, by dragging or by pressing two corners, and submits it.
const SHORTEST_DRAG = 0.5; // in per cent of the page, as all lengths here
const SCROLLED = "redaction-scroll";

interface Point {
  x: number;
  y: number;
}

function enableDrawing(page: SVGSVGElement, outline: Element, form: HTMLFormElement): void {
  let start: Point | undefined;

  function pointOf(event: PointerEvent): Point {
    const { left, top, width, height } = page.getBoundingClientRect();
    return { x: percent(event.clientX - left, width), y: percent(event.clientY - top, height) };
  }

  function draw(from: Point, to: Point) {
    const [x, y] = [Math.min(from.x, to.x), Math.min(from.y, to.y)];
    const [width, height] = [Math.abs(from.x - to.x), Math.abs(from.y - to.y)];
    for (const [name, value] of Object.entries({ x, y, width, height })) {
      outline.setAttribute(name, `${Math.max(value, 0.2)}%`); // a first corner shows as a dot
    }
    return { left: x, top: y, width, height };
  }

  function cancel(): void {
    start = undefined;
    outline.removeAttribute("width");
  }

  page.addEventListener("pointerdown", (event) => {
    if (event.button !== 0) return;
    event.preventDefault();
    page.setPointerCapture(event.pointerId);
    start ??= pointOf(event);
  });
  page.addEventListener("pointermove", (event) => {
    if (start) draw(start, pointOf(event));
  });
  page.addEventListener("pointerup", (event) => {
    if (!start) return;
    const area = draw(start, pointOf(event));
    if (Math.min(area.width, area.height) < SHORTEST_DRAG) return; // wait for the second corner
    start = undefined;
    for (const [name, value] of Object.entries(area)) {
      const field = form.elements.namedItem(name);
      if (field instanceof HTMLInputElement) field.value = value.toFixed(2);
    }
    sessionStorage.setItem(SCROLLED, String(scrollerOf(page).scrollTop));
    form.submit();
  });
  page.addEventListener("pointercancel", cancel);
  addEventListener(
    "keydown",
    (event) => {
      if (event.key !== "Escape" || !start) return;
      event.stopPropagation(); // or it would leave the page
      cancel();
    },
    true,
  );
}

function percent(part: number, whole: number): number {
  return Math.min(Math.max((100 * part) / whole, 0), 100);
}

function scrollerOf(element: Element): Element {
  const parent = element.parentElement;
  const scrolls =
    element.scrollHeight > element.clientHeight && /auto|scroll/.test(getComputedStyle(element).overflowY);
  return scrolls || !parent ? element : scrollerOf(parent);
}

const bars = document.querySelector<SVGSVGElement>("#bars");
const newBar = document.querySelector("#new-bar");
const areaForm = document.querySelector<HTMLFormElement>("#area");
if (bars && newBar && areaForm) {
  enableDrawing(bars, newBar, areaForm);
  const scrolled = sessionStorage.getItem(SCROLLED);
  if (scrolled) scrollerOf(bars).scrollTop = Number(scrolled);
  sessionStorage.removeItem(SCROLLED);
}
