/** Notices that a page's owner is no longer the one who is signed in. Only the hub knows; other tabs give hints. */

import { lasting } from "../memory.ts";
import { cover, holdsWork, leave, uncover } from "./cover.ts";
import { isCovered, uncovered } from "./covered.ts";
import { say } from "./panel.ts";
import { door, owner, signInPath } from "./tag.ts";
import { countStored, mayHoldText } from "./traces.ts";

const HEADER = "x-page-owner";
export const OTHER_PERSON = 409;
const LAST_PAGE = "nghitruong.last-page";
const SIGNED_OUT = `nghitruong.signed-out.${owner}`;
const ASK_EVERY_MS = 60_000;
const ASK_COVERED_EVERY_MS = 2000;
const REPORT_ACTIVITY_EVERY_MS = 30_000;
const TIMEOUT_MS = 15_000;
const send = fetch.bind(window);
const earlierSignOut = lasting.get(SIGNED_OUT);
const scriptsStarted = new Promise((resolve) => {
  addEventListener("DOMContentLoaded", resolve);
});
let lastAsked = 0;
let lastAnswered = 0;

/** Tells the other tabs whose page has opened, since somebody may have signed in or out. */
export function announcePage(): void {
  lasting.set(LAST_PAGE, `${owner} ${Math.random()}`);
}

/** Tells the owner's other tabs to give up their pages, with any unsent work. */
export function announceSignOut(): void {
  lasting.set(SIGNED_OUT, String(Math.random()));
}

function takeToken(token: string): void {
  for (const field of document.querySelectorAll<HTMLInputElement>("input[name=token]")) field.value = token;
  for (const widget of document.querySelectorAll<HTMLElement>(".upload[data-token]")) widget.dataset.token = token;
}

/** Resolves to the hub's answer, or to nothing if the hub is away. */
async function askHub(): Promise<{ status: number; text: string } | undefined> {
  const request = new AbortController();
  setTimeout(() => {
    request.abort();
  }, TIMEOUT_MS);
  try {
    const answer = await send(`/signed-in?door=${door}`, { headers: { [HEADER]: owner }, signal: request.signal });
    return { status: answer.status, text: await answer.text() };
  } catch {
    return undefined;
  }
}

/** Shows, covers or leaves the page, by who is signed in now. */
async function followSignIn(): Promise<void> {
  if (lasting.get(SIGNED_OUT) !== earlierSignOut) {
    leave(signInPath);
    return;
  }
  await scriptsStarted; // they look for their elements in the document
  lastAsked += 1;
  const turn = lastAsked;
  const answer = await askHub();
  const isStored = answer?.status === 204 && (await countStored()).has(location.pathname);
  if (answer === undefined || turn < lastAnswered) return;
  lastAnswered = turn;
  if (answer.status === 200) {
    uncover();
    takeToken(answer.text);
  } else if (answer.status === OTHER_PERSON) {
    cover(answer.text);
  } else if (answer.status === 204) {
    if (isStored || holdsWork() || mayHoldText()) cover(say("owner.signed_out"));
    else leave(signInPath);
  }
}

/** Makes every request of the page's scripts name the owner, and holds them while the page is covered. */
export function nameOwnerInRequests(): void {
  window.fetch = async (resource, options) => {
    const isRequest = resource instanceof Request;
    if (new URL(isRequest ? resource.url : resource, location.href).origin !== location.origin)
      return send(resource, options);
    const headers = new Headers(options?.headers ?? (isRequest ? resource.headers : {}));
    headers.set(HEADER, owner);
    if (isCovered()) await uncovered();
    try {
      const answer = await send(resource, { ...options, headers });
      if (answer.status === OTHER_PERSON) void followSignIn();
      return answer;
    } finally {
      if (isCovered()) await uncovered();
    }
  };
}

/** Tells the hub that staff are at work, which typing, reading and listening would not. Its idle limit ignores polling. */
export function reportActivity(): void {
  if (door !== "desk") return;
  let reportedAt = -Infinity;
  const report = ({ isTrusted, timeStamp }: Event): void => {
    if (!isTrusted || isCovered() || timeStamp - reportedAt < REPORT_ACTIVITY_EVERY_MS) return;
    reportedAt = timeStamp;
    const headers = { [HEADER]: owner, "x-user-active": "1" };
    void send(`/signed-in?door=${door}`, { headers, keepalive: true }).then(
      // Nobody should go on typing into a page whose sign-in has ended.
      ({ status }) => (status === 204 && window.top === window ? followSignIn() : undefined),
      () => {
        reportedAt = -Infinity;
      },
    );
  };
  const reportPlaying = (event: Event): void => {
    const player = event.target;
    // A live stream never ends, so it would keep an empty room signed in.
    if (player instanceof HTMLMediaElement && player.srcObject === null && !player.paused) report(event);
  };
  addEventListener("timeupdate", reportPlaying, true);
  for (const type of ["pointerdown", "keydown", "input", "wheel"])
    addEventListener(type, report, { capture: true, passive: true });
}

export function watchSignIn(): void {
  // A live screen learns of an ended sign-in from its socket, and a hall has a thousand of them.
  const isLive = document.body.dataset.screen !== undefined;
  addEventListener("storage", ({ key, newValue }) => {
    const isOwnPage = newValue?.startsWith(`${owner} `) === true;
    if (key === SIGNED_OUT || (key === LAST_PAGE && (isCovered() || !isOwnPage))) void followSignIn();
  });
  addEventListener("pageshow", ({ persisted }) => {
    // A page from a service worker may be a copy that the hub has not drawn just now.
    const mayBeCopy = !isLive && "serviceWorker" in navigator && navigator.serviceWorker.controller !== null;
    if (persisted || mayBeCopy) void followSignIn();
  });
  const askIfSeen = (): void => {
    if (!document.hidden && (!isLive || isCovered())) void followSignIn();
  };
  document.addEventListener("visibilitychange", askIfSeen);
  setInterval(askIfSeen, ASK_EVERY_MS);
  setInterval(() => {
    if (isCovered()) askIfSeen();
  }, ASK_COVERED_EVERY_MS);
}
