// Choosing rows, and the menus of a list. Without this script the strip of acts is always shown.

const UNFOLDED = "nt-unfolded";

const boxesOf = (form) => [...form.querySelectorAll('[name="row"]')];

function showChosen(form) {
  const boxes = boxesOf(form);
  const page = form.querySelector("[data-page]");
  const all = form.elements.all;
  const ticked = boxes.filter((box) => box.checked).length;
  page.checked = ticked === boxes.length;
  page.indeterminate = ticked > 0 && !page.checked;
  if (all) {
    all.checked = all.checked && page.checked;
    all.parentElement.hidden = !page.checked;
  }
  for (const box of boxes) box.closest("tr").classList.toggle("chosen", box.checked);
  const count = (all?.checked ? Number(all.value) : ticked).toLocaleString(document.documentElement.lang);
  for (const place of document.querySelectorAll("[data-count]")) place.textContent = count;
  for (const strip of document.querySelectorAll(".next:not(.head > *)")) {
    strip.hidden = (strip.querySelector("[data-count]") === null) === ticked > 0;
  }
  // One key is gold at a time. Hiding the title's key would move the rows under the hand that ticks them.
  document.querySelector(".head > .next:not(.none) .key:last-child")?.classList.toggle("gold", ticked === 0);
}

function setUpChoosing(form) {
  const tickAll = (checked) => boxesOf(form).forEach((box) => { box.checked = checked; });
  form.addEventListener("change", ({ target }) => {
    if (target.matches("[data-page]")) tickAll(target.checked);
    showChosen(form);
  });
  form.addEventListener("reset", (event) => {
    event.preventDefault();
    tickAll(false);
    showChosen(form);
  });
  form.querySelector("tbody").addEventListener("click", ({ target }) => {
    if (target.closest("a, td:first-child") || String(getSelection())) return;
    target.closest("tr")?.querySelector("a").click();
  });
  // Going back, the browser ticks the boxes again by itself.
  addEventListener("pageshow", () => showChosen(form));
  showChosen(form);
}

function setUpMenu(menu) {
  menu.addEventListener("toggle", () => { if (menu.open) menu.querySelector("input.box")?.focus(); });
  for (const type of ["click", "keyup"]) {
    document.addEventListener(type, ({ target }) => { if (!menu.contains(target)) menu.open = false; });
  }
  menu.addEventListener("keydown", ({ key }) => {
    if (key !== "Escape") return;
    menu.open = false;
    menu.querySelector("summary").focus();
  });
}

function setUpUnfolding(box) {
  const show = () => document.querySelector(".listed").classList.toggle("unfolded", box.checked);
  box.checked = localStorage.getItem(UNFOLDED) === "true";
  box.addEventListener("change", () => {
    show();
    localStorage.setItem(UNFOLDED, String(box.checked));
  });
  show();
}

const ready = new WeakSet();

function setUp() {
  const parts = { "form#chosen": setUpChoosing, "details.drop": setUpMenu, "[data-unfold]": setUpUnfolding };
  for (const [selector, prepare] of Object.entries(parts)) {
    for (const part of document.querySelectorAll(selector)) {
      if (!ready.has(part)) prepare(part);
      ready.add(part);
    }
  }
}

// live.js may have brought other rows, or a list where there was none.
document.addEventListener("redrawn", () => {
  for (const strip of document.querySelectorAll(".next")) strip.hidden = false;
  setUp();
  document.querySelectorAll("form#chosen").forEach(showChosen);
});
setUp();
