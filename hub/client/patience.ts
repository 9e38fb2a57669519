/** Waits that grow with the line's round trip, so that a slow line makes a screen slower and never locks it out. */

const LONGEST_TRIP_MS = 10_000;
const JITTER_MS = 250;
const STALLED_MS = 20_000;

let tripMs = 0;

/** A slower line is believed at once, and a faster one by halves. */
export function noteTrip(ms: number): void {
  tripMs = Math.min(LONGEST_TRIP_MS, Math.max(ms, (tripMs + ms) / 2));
}

/** Whether a round trip is far from the one believed, either way. */
export function isSurprising(ms: number): boolean {
  return Math.max(ms, tripMs) > 2 * Math.min(ms, tripMs) + JITTER_MS;
}

/** How long the hub took to answer for this page: all that is known of the line at first. */
export function pageTrip(): number {
  const [page] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
  return page === undefined ? 0 : Math.max(0, page.responseStart - page.requestStart);
}

/** How long to wait for something that takes `baseMs` at most on a fast line, and `trips` round trips. */
export function patience(baseMs: number, trips = 4): number {
  return baseMs + trips * tripMs;
}

/** `fetch` that reads the whole body, and gives up only when nothing has come for a while. */
export async function fetchPatiently(path: string, init: RequestInit = {}, stalledMs = STALLED_MS): Promise<Response> {
  const request = new AbortController();
  const abort = (): void => {
    request.abort();
  };
  if (init.signal?.aborted === true) abort();
  init.signal?.addEventListener("abort", abort);
  let timer = setTimeout(abort, patience(stalledMs));
  try {
    const answer = await fetch(path, { ...init, signal: request.signal });
    const reader = answer.clone().body?.getReader();
    while (reader !== undefined && !(await reader.read()).done) {
      clearTimeout(timer);
      timer = setTimeout(abort, patience(stalledMs));
    }
    return answer;
  } finally {
    clearTimeout(timer);
    init.signal?.removeEventListener("abort", abort);
  }
}
