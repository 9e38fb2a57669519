// Runs before a screen's bundle in the frame of the past. The frame shares its origin with live screens
// in this browser: it must neither read nor change what they keep, and none of its keys may act.

function memory(kept = {}) {
  const values = new Map(Object.entries(kept));
  return {
    getItem: (key) => values.get(key) ?? null,
    setItem: (key, value) => void values.set(key, String(value)),
    removeItem: (key) => void values.delete(key),
    key: (place) => [...values.keys()][place] ?? null,
    get length() { return values.size; },
  };
}

const office = parent.document.documentElement;
const dressed = { "nghitruong.theme": office.dataset.theme, "nghitruong.language": office.lang };
for (const [name, value] of Object.entries({ localStorage: memory(dressed), sessionStorage: memory(), indexedDB: undefined })) {
  Object.defineProperty(window, name, { value });
}

// A screen puts the focus on its next key; here the focus stays with the page around, which must not scroll either.
HTMLElement.prototype.focus = () => {};
Element.prototype.scrollIntoView = function reveal() {
  let list = this.parentElement;
  while (list && list.scrollHeight <= list.clientHeight) list = list.parentElement;
  if (!list || !/auto|scroll/.test(getComputedStyle(list).overflowY)) return;
  const [own, around] = [this, list].map((one) => one.getBoundingClientRect());
  list.scrollTop += Math.max(0, own.bottom - around.bottom) + Math.min(0, own.top - around.top);
};
for (const type of ["click", "auxclick", "dblclick", "mousedown", "pointerdown", "pointerup", "keydown", "submit"]) {
  addEventListener(type, (event) => {
    event.stopImmediatePropagation();
    if (!type.startsWith("pointer") && event.key !== "Tab") event.preventDefault();
  }, { capture: true });
}
