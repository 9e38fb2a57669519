/** Plays and corrects the words of a speech by mouse and keyboard. The forms also work without it. */

import { rangeOfWord, wordAtCursor } from "./transcript-cursor.ts";
import { setUpPlayer } from "./transcript-player.ts";

// A word is judged by those around it.
const SECONDS_BEFORE = 1.5;
const SECONDS_AFTER = 1.5;
const WORD = "[data-at]";

const position = document.querySelector<HTMLInputElement>('#words [name="at"]');
const initial = Number(position?.value);
const words = all(WORD);
const doubts = all(`.passage u > ${WORD}:first-child`);
const doubtLinks = all("[data-doubt]");
/** A form is sent only after a check with the server, and the sound plays on meanwhile. */
let saving = false;
const player = setUpPlayer(initial, followSound);
/** The word that the user chose last. F8 goes on from it. */
let current: HTMLElement | undefined;

function all(selector: string, root: ParentNode | null = document): HTMLElement[] {
  return Array.from(root?.querySelectorAll<HTMLElement>(selector) ?? []);
}

function timeOf(word: HTMLElement): number {
  return Number(word.dataset["at"]);
}

function wordAt(second: number): HTMLElement | undefined {
  return words.filter((word) => timeOf(word) <= second + 0.01).pop();
}

/** Returns whether the class has moved. */
function moveClass(name: string, selector: string, to: Element | null | undefined): boolean {
  if (to?.classList.contains(name)) return false;
  document.querySelector(`${selector}.${name}`)?.classList.remove(name);
  to?.classList.add(name);
  return true;
}

function highlight(word: HTMLElement | undefined): void {
  const passage = word?.closest(".passage");
  moveClass("now", WORD, word);
  const typing = document.activeElement instanceof HTMLTextAreaElement;
  if (moveClass("on", ".passage", passage) && !typing) passage?.scrollIntoView({ block: "nearest" });
}

function followSound(second: number): void {
  if (position && !saving) position.value = second.toFixed(2);
  highlight(wordAt(second));
}

/** Only one word is a button at a time, so Tab passes the text and a screen reader reads it as prose. */
function makeTabStop(word: HTMLElement): void {
  for (const other of all(`${WORD}[tabindex]`).filter((stop) => stop !== word)) {
    for (const name of ["tabindex", "role", "aria-describedby"]) other.removeAttribute(name);
  }
  word.tabIndex = 0;
  word.setAttribute("role", "button");
  if (word.closest("u")) word.setAttribute("aria-describedby", "unsure");
}

function select(word: HTMLElement | undefined): void {
  if (word === undefined) return;
  current = word;
  makeTabStop(word);
  word.focus({ preventScroll: true });
  // No scrolling here: it would move the word from under a double click.
  moveClass("now", WORD, word);
  moveClass("on", ".passage", word.closest(".passage"));
}

function goTo(word: HTMLElement | undefined): void {
  select(word);
  word?.scrollIntoView({ block: "nearest" });
}

function playAround(first: HTMLElement | undefined, last = first): void {
  if (first && last) player?.playFrom(timeOf(first) - SECONDS_BEFORE, timeOf(last) + SECONDS_AFTER);
}

function visitDoubt(doubt: HTMLElement | undefined): void {
  if (doubt === undefined) return;
  const row = doubtLinks[doubts.indexOf(doubt)]?.parentElement;
  moveClass("now", ".doubts li", row);
  row?.scrollIntoView({ block: "nearest" });
  goTo(doubt);
  playAround(doubt, all(WORD, doubt.parentElement).pop());
}

function nextDoubt(backwards: boolean): void {
  const ordered = backwards ? [...doubts].reverse() : doubts;
  const side = backwards ? Node.DOCUMENT_POSITION_PRECEDING : Node.DOCUMENT_POSITION_FOLLOWING;
  visitDoubt(ordered.find((doubt) => current && current.compareDocumentPosition(doubt) & side) ?? ordered[0]);
}

/** Opens the passage with the word selected, ready to be typed over. */
function edit(word: HTMLElement): void {
  const passage = word.closest(".passage");
  const field = passage?.querySelector("textarea");
  if (!field) return;
  player?.pause();
  select(word);
  field.closest("details")?.setAttribute("open", "");
  field.focus();
  field.scrollIntoView({ block: "nearest" });
  const range = rangeOfWord(storedText(passage), field.value, all(WORD, passage).indexOf(word));
  if (range) field.setSelectionRange(...range);
}

function storedText(passage: Element | null): string {
  return all(WORD, passage)
    .map((word) => word.textContent)
    .join(" ");
}

function wordInField(field: HTMLTextAreaElement): HTMLElement | undefined {
  const passage = field.closest(".passage");
  return all(WORD, passage)[wordAtCursor(storedText(passage), field.value, field.selectionStart)];
}

function shortcutsFor({ target, shiftKey }: KeyboardEvent): Record<string, () => void> {
  const everywhere = {
    F2: () => player?.back(),
    F4: () => player?.toggle(),
    F8: () => nextDoubt(shiftKey),
    F9: () => playAround(target instanceof HTMLTextAreaElement ? wordInField(target) : current),
  };
  if (!(target instanceof HTMLElement)) return everywhere;
  if (target.matches(".passage textarea")) {
    return { ...everywhere, Enter: () => target.parentElement?.querySelector("button")?.click() };
  }
  if (!target.matches(WORD)) return everywhere;
  const listen = (): void => (player?.isPlaying() ? player.pause() : player?.playFrom(timeOf(target)));
  return {
    ...everywhere,
    ArrowLeft: () => goTo(words[words.indexOf(target) - 1]),
    ArrowRight: () => goTo(words[words.indexOf(target) + 1]),
    " ": listen,
    Enter: document.querySelector(".passage textarea") ? () => edit(target) : listen,
  };
}

document.addEventListener("keydown", (event) => {
  // A Vietnamese input method ends its word with Enter.
  if (event.altKey || event.ctrlKey || event.metaKey || event.isComposing) return;
  const action = shortcutsFor(event)[event.key];
  if (action === undefined) return;
  event.preventDefault();
  if (!event.repeat || event.key.startsWith("Arrow")) action();
});
document.addEventListener("mousedown", (event) => {
  // The cursor stays in the field while its user listens to a word.
  const onWord = event.target instanceof Element && event.target.matches(WORD);
  if (onWord && document.activeElement instanceof HTMLTextAreaElement) event.preventDefault();
});
document.addEventListener("click", ({ target }) => {
  if (!(target instanceof HTMLElement)) return;
  if (target.matches(WORD)) {
    if (!(document.activeElement instanceof HTMLTextAreaElement)) select(target);
    player?.playFrom(timeOf(target));
  } else if (target instanceof HTMLTextAreaElement) playAround(wordInField(target));
  else if (target.matches("button[data-from]")) player?.playFrom(Number(target.dataset["from"]));
  else if (target.closest('[data-do="doubt"]')) nextDoubt(false);
});
document.addEventListener("dblclick", ({ target }) => {
  if (target instanceof HTMLElement && target.matches(WORD)) edit(target);
});
// After saving, the page opens at the corrected word, wherever the sound has got to.
position?.form?.addEventListener("submit", ({ submitter }) => {
  const field = submitter?.closest(".passage")?.querySelector("textarea");
  const word = field && wordInField(field);
  if (word) position.value = String(timeOf(word));
  saving = Boolean(word);
});
position?.form?.addEventListener("unsent", () => {
  saving = false;
});
doubtLinks.forEach((link, index) => {
  link.addEventListener("click", (event) => {
    event.preventDefault();
    visitDoubt(doubts[index]);
  });
});

if (words[0]) makeTabStop(words[0]);
// A refusal stays in sight, and after a confirmation Enter still leads to the next speech.
if (initial > 0 && !document.querySelector("main .told")) {
  goTo(wordAt(initial));
  if (document.querySelector(".next a.gold")) current?.blur();
}
const [offer] = all(".offers a");
offer?.focus();
offer?.scrollIntoView({ block: "nearest" });
