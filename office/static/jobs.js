// Keeps each [data-live] part current while a job in it is busy, and sends its forms in place.

import { fetchPatiently } from "./bundle/fetching.js";

const EVERY = 1500;
const PATIENCE = 15_000;

function replace(part, fresh) {
  const focused = part.contains(document.activeElement) && document.activeElement;
  if (part.querySelector("details[open]")) fresh.querySelector("details")?.setAttribute("open", "");
  if (part.innerHTML === fresh.innerHTML) return;
  part.replaceChildren(...fresh.childNodes);
  if (focused) (document.getElementById(focused.id) ?? part).focus({ preventScroll: true });
}

/** The page as the server has it now; nothing if it does not answer. */
async function fetchPage(address, options) {
  try {
    const answer = await fetchPatiently(address, options, PATIENCE);
    return { ok: answer.ok, page: new DOMParser().parseFromString(await answer.text(), "text/html") };
  } catch {
    return null;
  }
}

/** Whether the part says that the act which led to this page has ended. */
function hasOwnResult(part) {
  const act = (address) => new URL(address).searchParams.get("done");
  return Boolean(act(location.href)) && [...part.querySelectorAll("a[href]")].some((link) => act(link.href) === act(location.href));
}

function keepLive(part) {
  // The page shows the rows as they were before its act; nobody's typing or ticks are thrown away for that.
  let outdated = !hasOwnResult(part);
  document.addEventListener("input", () => { outdated = false; });
  let timer;
  let latest = 0;
  async function refresh(address = part.dataset.live, options = {}) {
    clearTimeout(timer);
    const mine = ++latest;
    const answer = await fetchPage(address, options);
    if (mine !== latest) return;
    const fresh = answer?.page.getElementById(part.id);
    if (answer?.ok && !fresh && part.closest("[data-reload-when-gone]")) {
      if (!document.querySelector(".upload progress")) return location.reload();
      timer = setTimeout(refresh, EVERY); // reloading would cut off another upload
      return;
    }
    if (fresh) replace(part, fresh);
    if (outdated && hasOwnResult(part)) return location.reload();
    document.getElementById(`${part.id}-lost`).hidden = Boolean(fresh);
    if (!fresh || part.querySelector("[data-busy]")) timer = setTimeout(refresh, fresh ? EVERY : 4 * EVERY);
  }
  part.addEventListener("submit", (event) => {
    event.preventDefault();
    event.stopPropagation();
    const body = new URLSearchParams(new FormData(event.target));
    body.set(event.submitter.name, event.submitter.value);
    void refresh(event.target.action, { method: "POST", body });
  });
  document.addEventListener("uploaded", () => void refresh());
  if (part.querySelector("[data-busy]")) timer = setTimeout(refresh, EVERY);
}

for (const part of document.querySelectorAll("[data-live]")) keepLive(part);
