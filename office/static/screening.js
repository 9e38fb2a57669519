// Offers the bodies' names. While screening, the lead follows the commune and the deadline follows both.

document.getElementById("field-body")?.setAttribute("list", "units");
const form = document.getElementById("screen");

function follow({ target }) {
  const { body, commune, kind, urgent } = form.elements;
  const deadlines = JSON.parse(form.dataset.deadlines);
  if (target === body) body.dataset.typed = "yes";
  if (target === commune && !body.dataset.typed) body.value = JSON.parse(form.dataset.leads)[commune.value] || "";
  if (target === body || target === commune) form.querySelector("[data-ground]").hidden = true;
  const usual = deadlines.usual[body.value.trim()] || deadlines.usual[""];
  document.querySelector("[data-due]").textContent = urgent.checked ? deadlines.urgent : usual[kind.value] || "";
}

form?.addEventListener("input", follow);
