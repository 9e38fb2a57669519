// Shows in the navigation how much waits. Every slice is asked for that, so the page comes first.

const { countsOf, meaning } = document.querySelector(".areas")?.dataset ?? {};
const KEPT = `nt-counts ${countsOf}`;

function draw(counts) {
  for (const link of document.querySelectorAll("[data-counted]")) {
    const sum = link.dataset.counted.split(" ").reduce((sum, path) => sum + (counts[path] ?? 0), 0);
    link.querySelector("b")?.remove();
    if (!sum) continue;
    const figure = Object.assign(document.createElement("b"), { textContent: ` ${sum}` });
    figure.append(Object.assign(document.createElement("span"), { className: "sr", textContent: ` ${meaning}` }));
    link.append(figure);
  }
}

/** The last page's counts stand until the new ones come, so that the links don't jump. */
async function refresh() {
  try {
    draw(JSON.parse(sessionStorage.getItem(KEPT) ?? "{}"));
  } catch {
    // This browser keeps nothing.
  }
  try {
    const answer = await fetch("/office/counts", { redirect: "manual", signal: AbortSignal.timeout(15_000) });
    const counts = answer.ok ? await answer.json() : {};
    draw(counts);
    sessionStorage.setItem(KEPT, JSON.stringify(counts));
  } catch {
    // The hub is away: the next page asks again.
  }
}

if (countsOf) {
  addEventListener("pageshow", ({ persisted }) => persisted && void refresh());
  document.addEventListener("visibilitychange", () => document.hidden || void refresh());
  void refresh();
}
