// The frame of an office page: menus, folded keys and shortcuts. Every page works without it.

const MENUS = ":is(.me, .more-menu, .filter-menu, .workspaces, .session-menu details)[open]";
const areas = document.querySelector(".areas");
const areasTab = document.querySelector('.tabs-foot [href="#areas"]');
const shortcuts = document.getElementById("shortcuts");
// A refused form comes back holding what was typed.
let unsaved = document.querySelector("main .told, main [aria-invalid]") !== null;

function showAreas(shown) {
  areas.classList.toggle("shown", shown);
  areasTab?.setAttribute("aria-expanded", String(shown));
  if (shown) areas.querySelector("a")?.focus();
}

function setUpMenus() {
  showAreas(false);
  areasTab?.addEventListener("click", (event) => {
    event.preventDefault();
    showAreas(!areas.classList.contains("shown"));
  });
  for (const type of ["click", "focusin"]) {
    document.addEventListener(type, ({ target }) => {
      // The focus falls to `main` when a label in a menu is pressed.
      if (type === "focusin" && target.matches("main")) return;
      for (const menu of document.querySelectorAll(MENUS)) if (!menu.contains(target)) menu.open = false;
      if (!areas.contains(target) && !areasTab?.contains(target)) showAreas(false);
    });
  }
  // A download leaves the page as it was, with the menu over its rows.
  document.addEventListener("click", ({ target }) => {
    if (target.closest(".more-menu .menu .key")) closeMenu();
  });
}

/** On a phone two or more secondary keys fold into one; shell.css says from which width. */
function foldKeys(acts) {
  const keys = acts.querySelectorAll(":scope > .key:not(.gold, .phone-only, .wide-only)");
  if (keys.length < 2) return;
  const toggle = document.createElement("button");
  Object.assign(toggle, { type: "button", className: "key other-acts", textContent: document.body.dataset.otherActs });
  toggle.setAttribute("aria-expanded", "false");
  toggle.addEventListener("click", () => {
    toggle.setAttribute("aria-expanded", String(toggle.getAttribute("aria-expanded") === "false"));
  });
  for (const key of keys) key.classList.add("folded");
  acts.prepend(toggle);
}

/** Tabs run off the edge of a narrow screen: the current one should be seen. */
function revealTab(tab) {
  tab.parentElement.scrollLeft = tab.offsetLeft - tab.parentElement.offsetLeft - 48;
}

function visible(selector) {
  return [...document.querySelectorAll(selector)].find((one) => one.getClientRects().length > 0);
}

/** Returns whether one was open. */
function closeMenu() {
  const opener = document.querySelector(`${MENUS} > summary`)
    ?? document.querySelector(':is(.tabs-foot a, .other-acts)[aria-expanded="true"]');
  opener?.click();
  opener?.focus();
  return opener !== null;
}

function runShortcut(event) {
  const { key, target } = event;
  if (event.defaultPrevented || event.repeat || event.ctrlKey || event.metaKey || event.altKey) return;
  if (key === "Escape" && closeMenu()) return;
  if (!shortcuts.checked || target.closest("input, textarea, select, [contenteditable]") || visible(".veil, dialog")) return;
  if (key === "/") {
    event.preventDefault();
    const field = visible("#everywhere");
    if (field) field.focus();
    else visible('.tabs-foot [href="/office/search"]')?.click();
  } else if (key === "Enter" && target.matches("body, main")) {
    event.preventDefault();
    visible(".next .gold[data-final]")?.focus();
    visible(".next .gold:not([data-final])")?.click();
  } else if (/^[1-9]$/.test(key)) {
    document.querySelector(`.next [aria-keyshortcuts="${key}"]`)?.click();
  } else if (key === "Escape" && !unsaved && !target.closest("details, video")) {
    document.querySelector(".crumb a:last-of-type")?.click();
  }
}

/** Speech input sets off one-key shortcuts by accident, so they can be switched off (WCAG 2.1.4). */
function setUpShortcuts() {
  shortcuts.checked = !document.cookie.includes("nt-shortcuts=false");
  shortcuts.parentElement.hidden = false;
  shortcuts.addEventListener("change", () => {
    document.cookie = `nt-shortcuts=${shortcuts.checked}; path=/; max-age=31536000; samesite=strict`;
  });
  document.querySelector("main").addEventListener("input", () => { unsaved = true; });
  addEventListener("keydown", runShortcut);
}

setUpMenus();
setUpShortcuts();
document.querySelectorAll(".head > .acts, .next > .acts").forEach(foldKeys);
document.querySelectorAll(".views [aria-current]").forEach(revealTab);
// The button that takes a number for good is always on screen, so its question must be too. Warnings come first.
if (!location.hash && !visible("main .note.danger, main [role=alert]")) {
  visible(".issuing [data-starting-numbers]:not(details:not([open]) *)")?.scrollIntoView({ block: "nearest" });
}
