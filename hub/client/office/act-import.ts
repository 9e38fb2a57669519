/** The library's import page: ticks rows of the review list, and shows the list anew when the import ends. */

import { find } from "./find.ts";

const progress = find("#progress", HTMLElement);
let edited = false;

/** The answer to a question about a sentence is never given in bulk. */
function tick(root: ParentNode | null, checked: boolean): void {
  root?.querySelectorAll<HTMLInputElement>(".review-row .tick:not([name=answered])").forEach((box) => {
    box.checked = checked;
  });
}

document.getElementById("review")?.addEventListener("input", ({ target }) => {
  edited = true;
  if (target instanceof HTMLInputElement && target.id === "tick-all") tick(document, target.checked);
  else if (target instanceof Element && !target.matches(".tick")) tick(target.closest(".review-row"), true);
});

document.getElementById("ask-removal")?.addEventListener("click", () => {
  find("#removal", HTMLDialogElement).showModal();
});

// Loading the page would lose typing and stop uploads. The link is then left for the user to follow.
new MutationObserver(() => {
  const inUse =
    edited || document.querySelector("#progress [data-busy], .upload [data-rows] .job, dialog[open]") !== null;
  if (!inUse) document.getElementById("show-new")?.click();
}).observe(progress, { childList: true });

// While the progress is polled anyway, a thousand uploads need not fetch it a thousand times.
addEventListener(
  "uploaded",
  (event) => {
    if (progress.querySelector("[data-busy]") !== null && document.querySelector(".upload progress") !== null)
      event.stopPropagation();
  },
  true,
);
