/** A finger or the mouse presses one key once, and leaves the keyboard to the gold key. */

const KEYS = ".key, button.fact, .go, .seat";
const OVER = "dialog, [role=menu]";

const within = (event: Event, selector: string): Element | null => (event.target instanceof Element ? event.target.closest(selector) : null);

/** A key that was pointed at keeps no focus, nor gets it back from its dialog: Enter or Space would press it again. */
export function leaveKeyboardFree(): void {
  let pointed: Element | null = null;
  const release = (): void => {
    if (pointed instanceof HTMLElement || pointed instanceof SVGElement) pointed.blur();
  };
  document.addEventListener("pointerdown", (event) => {
    if (within(event, OVER)) return;
    pointed = within(event, KEYS);
    release();
  }, true);
  // The gold key must not take the focus at all: to lose it would end a hold.
  document.addEventListener("mousedown", (event) => {
    if (!within(event, ".gold")) return;
    event.preventDefault();
    if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
  }, true);
  document.addEventListener("focusin", release);
  document.addEventListener("keydown", (event) => {
    if ((event.key === "Tab" || event.key.startsWith("Arrow")) && !within(event, OVER)) pointed = null;
  }, true);
}

/** The second half of a double press counts only on the same key with the same words, not on what has taken its place. */
export function guardDoublePresses(): void {
  let first: { readonly key: Element | null; readonly words: string | null | undefined } | undefined;
  document.addEventListener("click", (event) => {
    const key = within(event, "button, a, .seat, dialog");
    if (event.detail < 2) first = { key, words: key?.textContent };
    if (key === null || (key === first?.key && (key.matches("dialog") || key.textContent === first.words))) return;
    event.preventDefault();
    event.stopPropagation();
  }, true);
}
