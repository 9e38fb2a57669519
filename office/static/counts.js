// Shows on tabs and links how much waits. The page comes first, and only its counts are fetched.

const { countsOf, meaning } = document.querySelector(".areas")?.dataset ?? {};
const only = [...document.querySelectorAll("[data-counted]")].map((link) => link.dataset.counted).join(" ");
const KEPT = `nt-counts ${countsOf} ${only}`;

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
    const answer = await fetch(`/office/counts?${new URLSearchParams({ only })}`, { redirect: "manual", signal: AbortSignal.timeout(15_000) });
    const counts = answer.ok ? await answer.json() : {};
    draw(counts);
    sessionStorage.setItem(KEPT, JSON.stringify(counts));
  } catch {
    // The hub is away: the next page asks again.
  }
}

if (countsOf && only) {
  addEventListener("pageshow", ({ persisted }) => persisted && void refresh());
  document.addEventListener("visibilitychange", () => document.hidden || void refresh());
  void refresh();
}
