// Keeps the count of letters fresh while the worker sends them.

import { fetchPatiently } from "./bundle/fetching.js";

const PAUSE_MS = 2000;

async function refresh() {
  const shown = document.getElementById("letters");
  try {
    const answer = await fetchPatiently(location.href);
    const fresh = new DOMParser().parseFromString(await answer.text(), "text/html").getElementById("letters");
    if (fresh && fresh.textContent !== shown.textContent) shown.replaceWith(fresh);
    if (!fresh?.hasAttribute("data-waiting")) return;
  } catch {
    // The next look may succeed.
  }
  setTimeout(refresh, PAUSE_MS);
}

setTimeout(refresh, PAUSE_MS);
