// Unfolds equal clauses, and steps from one difference to the next.
const differences = [...document.querySelectorAll("[data-differs]")];
let at = -1;

function unfold(button) {
  const [folded, ...rows] = button.closest("tbody").rows;
  for (const row of rows) row.hidden = false;
  rows[0].focus();
  folded.remove();
}

function step(by) {
  at = (Math.max(at, by < 0 ? 0 : -1) + by + differences.length) % differences.length;
  differences[at].focus({ preventScroll: true });
  differences[at].scrollIntoView({ block: "start" });
}

document.addEventListener("click", ({ target }) => {
  if (target.matches("[data-unfold]")) unfold(target);
  if (target.matches("[data-step]")) step(Number(target.dataset.step));
});
