// Redraws `main` when the hub says that something has changed. Only what differs between the hub's
// last two drawings is touched, so whatever people and other scripts have done to the page stays.
(() => {
  const meta = document.querySelector('meta[name="changes"]');
  const PATIENCE = 60_000; // for a whole page on a slow line
  const LONGEST_PAUSE = 30_000;
  const TICKS = '[name="row"], [name="all"], [data-page], [data-unfold]';

  const shownAs = new WeakMap(); // from a node of the hub's drawing to the one on the screen
  const typedIn = new Set();
  let drawing;
  let heldBack = false;

  function pair(drawn, shown) {
    shownAs.set(drawn, shown);
    drawn.childNodes.forEach((child, at) => pair(child, shown.childNodes[at]));
    return shown;
  }

  const isElement = (node) => node.nodeType === Node.ELEMENT_NODE;
  // A form's keys may stand outside it, and without them the typing could not be sent.
  const holdsTyping = (node) => [...typedIn].some((form) => [form, ...(form.elements ?? [])].some((one) => node.contains(one)));

  /** What makes a node this very thing, wherever it stands. */
  function identity(node) {
    if (!isElement(node)) return "";
    if (node.matches("tr")) return node.dataset.key ?? node.querySelector('[name="row"]')?.value ?? "";
    if (node.matches('[type="checkbox"], [type="radio"], option')) return `${node.name} ${node.value}`;
    return ["id", "data-key", "action", "name"].map((name) => node.getAttribute(name)).find(Boolean) ?? "";
  }

  const kind = (node) => `${node.nodeName} ${identity(node) || (isElement(node) && node.getAttribute("class"))}`;
  const kindAndTitle = (node) => `${kind(node)} ${isElement(node) && node.querySelector("h2, h3, summary")?.textContent}`;

  /** For each fresh child the old one that it continues. */
  function continued(olds, freshes) {
    const found = new Map();
    const free = new Set(olds);
    for (const keyOf of [kindAndTitle, kind]) {
      const waiting = new Map();
      for (const old of free) waiting.set(keyOf(old), [...(waiting.get(keyOf(old)) ?? []), old]);
      for (const fresh of freshes.filter((one) => !found.has(one))) {
        const old = waiting.get(keyOf(fresh))?.shift();
        if (old && free.delete(old)) found.set(fresh, old);
      }
    }
    return [found, free];
  }

  function updateAttributes(old, fresh, shown) {
    for (const name of new Set([...old.getAttributeNames(), ...fresh.getAttributeNames()])) {
      const value = fresh.getAttribute(name);
      if (value === old.getAttribute(name)) continue;
      if (value === null) shown.removeAttribute(name);
      else shown.setAttribute(name, value);
      if (value === null) old.removeAttribute(name);
      else old.setAttribute(name, value);
    }
  }

  function updateChildren(old, fresh, shown) {
    const freshes = [...fresh.childNodes];
    const [found, gone] = continued([...old.childNodes], freshes);
    for (const [child, before] of found) update(before, child);
    if (shown.matches("tbody") && shown.querySelector('[name="row"]:checked')) {
      heldBack = true; // no row comes, goes or moves under somebody who is choosing
      return;
    }
    const kept = [...gone].filter((one) => holdsTyping(shownAs.get(one)));
    for (const one of gone) if (!kept.includes(one)) shownAs.get(one).remove();
    const children = freshes.map((child) => found.get(child) ?? child);
    for (const child of freshes) if (!found.has(child)) pair(child, document.importNode(child, true));
    arrange(shown, children.map((child) => shownAs.get(child)));
    old.replaceChildren(...children, ...kept);
  }

  /** What is being typed in never moves: the others go round it. */
  function arrange(parent, nodes) {
    let next = null;
    for (const node of nodes.reverse()) {
      const there = node.parentNode === parent;
      const before = !next || node.compareDocumentPosition(next) & Node.DOCUMENT_POSITION_FOLLOWING;
      if (!there || !(before || holdsTyping(node))) parent.insertBefore(node, next);
      next = node;
    }
  }

  /** A form with typing keeps its hidden version too, so that the hub still notices a conflict. */
  function update(old, fresh) {
    const shown = shownAs.get(old);
    if (!isElement(old)) {
      if (old.data !== fresh.data) shown.data = old.data = fresh.data;
    } else if (!typedIn.has(shown.form ?? shown) && !old.matches('[data-live], [name="ask"]') && !old.isEqualNode(fresh)) {
      updateAttributes(old, fresh, shown);
      updateChildren(old, fresh, shown);
    }
  }

  function draw(fresh) {
    const focused = document.activeElement;
    heldBack = false;
    update(drawing, fresh);
    if (document.activeElement !== focused) {
      const twin = document.querySelector(`main a[href="${CSS.escape(focused.getAttribute("href") ?? "")}"]`);
      (focused.isConnected ? focused : twin ?? shownAs.get(drawing)).focus({ preventScroll: true });
    }
    document.dispatchEvent(new Event("redrawn"));
  }

  const lost = Object.assign(document.createElement("p"), { className: "note", textContent: meta.dataset.lost });
  lost.setAttribute("role", "status");
  const sayLost = () => document.querySelector("main .head").after(lost);

  let socket;
  let timer;
  let since = meta.dataset.since;
  let pause = 500;
  let owed = false;
  let busy = false;

  /** One request at a time; what is said meanwhile leads to one more. */
  async function refresh() {
    owed = true;
    if (busy) return;
    busy = true;
    try {
      while (owed) {
        owed = false;
        const answer = await fetch(location.href, { redirect: "error", signal: AbortSignal.timeout(PATIENCE) });
        if (answer.status === 403) return location.reload(); // the right has ended, so the content goes
        const page = new DOMParser().parseFromString(await answer.text(), "text/html");
        if (!answer.ok || !page.querySelector('meta[name="changes"]')) throw new Error("another page");
        draw(page.querySelector("main"));
      }
      lost.remove();
      pause = 500;
    } catch {
      sayLost();
      socket?.close();
    } finally {
      busy = false;
    }
  }

  /** A page that nobody sees costs the hub nothing. Whoever comes back is told to look again. */
  function connect() {
    clearTimeout(timer);
    const former = socket;
    socket = undefined;
    former?.close();
    if (document.hidden) return;
    const mine = new WebSocket(`${location.origin.replace("http", "ws")}${meta.content}?since=${since}`);
    [socket, since] = [mine, 0];
    mine.addEventListener("message", () => void refresh());
    mine.addEventListener("close", () => {
      if (socket !== mine) return;
      if (pause > 1000) sayLost();
      timer = setTimeout(connect, pause * (1 + Math.random()));
      pause = Math.min(2 * pause, LONGEST_PAUSE);
    });
  }

  function start() {
    const main = document.querySelector("main");
    // A refused form holds what was typed, and its address would answer with another page.
    if (!main || main.querySelector(".told, [aria-invalid]")) return;
    drawing = main.cloneNode(true);
    pair(drawing, main);
    main.addEventListener("input", ({ target }) => target.matches(TICKS) || typedIn.add(target.form ?? target));
    for (const type of ["change", "reset"]) {
      main.addEventListener(type, () => heldBack && !main.querySelector('[name="row"]:checked') && void refresh());
    }
    document.addEventListener("visibilitychange", connect);
    connect();
  }

  document.addEventListener("readystatechange", start, { once: true });
})();
