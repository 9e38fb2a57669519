/** Fingers on a page: one swipes to the next, two zoom. Scrolling and selecting are left to the browser. */

export interface Point { readonly x: number; readonly y: number }

export interface Gestures {
  /** False while a swipe or a pinch must do nothing, as under a vote. */
  allowed(): boolean;
  maySwipe(): boolean;
  swipe(way: 1 | -1): void;
  /** What lay under `from` is to lie under `to`, larger by `factor`. */
  pinch(factor: number, from: Point, to: Point): void;
}

const SWIPE_PX = 70;

/** A page that is wider than the screen is first moved to its edge. */
export function swipeOf(from: Point, to: Point, room: { left: boolean; right: boolean }): 1 | -1 | undefined {
  const [across, down] = [to.x - from.x, to.y - from.y];
  if (Math.abs(across) < SWIPE_PX || Math.abs(across) < 2 * Math.abs(down)) return undefined;
  if (across < 0) return room.right ? undefined : 1;
  return room.left ? undefined : -1;
}

export function roomIn({ scrollLeft, scrollWidth, clientWidth }: HTMLElement): { left: boolean; right: boolean } {
  return { left: scrollLeft > 1, right: scrollLeft + clientWidth < scrollWidth - 1 };
}

const pointOf = ({ clientX, clientY }: { clientX: number; clientY: number }): Point => ({ x: clientX, y: clientY });

function spanOf({ touches }: TouchEvent): (Point & { width: number }) | undefined {
  const [one, two] = [touches.item(0), touches.item(1)];
  if (one === null || two === null) return undefined;
  const [a, b] = [pointOf(one), pointOf(two)];
  return { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2, width: Math.max(1, Math.hypot(a.x - b.x, a.y - b.y)) };
}

export function watchSwipes(element: HTMLElement, gestures: Gestures, signal: AbortSignal): void {
  let began: { at: Point; room: ReturnType<typeof roomIn> } | undefined;
  element.addEventListener("touchstart", ({ touches }) => {
    const finger = touches.length === 1 && gestures.maySwipe() ? touches.item(0) : null;
    began = finger ? { at: pointOf(finger), room: roomIn(element) } : undefined;
  }, { signal, passive: true });
  element.addEventListener("touchend", ({ changedTouches }) => {
    const finger = changedTouches.item(0);
    const way = began && finger && swipeOf(began.at, pointOf(finger), began.room);
    began = undefined;
    if (way && gestures.allowed() && getSelection()?.isCollapsed !== false) gestures.swipe(way);
  }, { signal });
}

export function watchPinches(element: HTMLElement, gestures: Gestures, signal: AbortSignal): void {
  let last: ReturnType<typeof spanOf>;
  element.addEventListener("touchstart", (event) => { last = spanOf(event); }, { signal, passive: true });
  element.addEventListener("touchmove", (event) => {
    const [before, now] = [last, spanOf(event)];
    last = now;
    if (before === undefined || now === undefined) return;
    if (event.cancelable) event.preventDefault();
    if (gestures.allowed()) gestures.pinch(now.width / before.width, before, now);
  }, { signal, passive: false });
  // A pinch on a touchpad comes as a wheel with Ctrl.
  element.addEventListener("wheel", (event) => {
    if (!event.ctrlKey) return;
    event.preventDefault();
    gestures.pinch(Math.exp(-Math.max(-25, Math.min(25, event.deltaY)) / 100), pointOf(event), pointOf(event));
  }, { signal, passive: false });
}
