// Leads through the steps. The part after `#` names the screen, so the phone's own Back key works.
"use strict";
(() => {
  const { $, form, say, tell } = NtView;
  const STEPS = ["photo", "place", "what"], MOST_UNSENT = 10, PROVING_MS = 15000;
  const { said, telephone, kind } = form.elements;
  let draft = null, shown = "start";

  const kindName = () => kind.value && form.querySelector("[name=kind]:checked").parentNode.textContent.trim();
  const hintAtSame = () => NtSent.drawSameKind(kindName(), draft && draft.key);

  function show() {
    const asked = location.hash.slice(1), name = draft && STEPS.includes(asked) ? asked : NtSent.draw(asked);
    if (name === shown) return;
    shown = name;
    document.body.classList.toggle("writing", STEPS.includes(name));
    document.querySelectorAll("[data-screen]").forEach((it) => { it.hidden = it.dataset.screen !== name; });
    if (name === "place") NtPlace.enter();
    if (name === "what") NtPictures.bytes().then((photos) => tell("load", [NtSent.load(photos), NtPlace.name()].filter(Boolean).join(" · ")));
    document.querySelector(`[data-screen=${name}] h1`).focus();
    scrollTo(0, 0);
  }

  async function proofOf(key) {
    const work = await NtImport(form.dataset.proving);
    return { proof: await work.prove(key), device: work.device() };
  }

  function begin(kept) {
    const { fields, photos } = kept || { fields: {}, photos: [] };
    const key = fields.key || crypto.getRandomValues(new Uint32Array(5)).reduce((all, it) => all + (it + 2 ** 32).toString(16).slice(1), "");
    draft = { key, at: kept && kept.at, proof: proofOf(key).catch(() => ({})) };
    form.reset();
    kind.value = fields.kind || "";
    said.value = fields.said || "";
    telephone.value = fields.telephone || "";
    ["kind-wrong", "telephone-wrong"].forEach((id) => tell(id, ""));
    hintAtSame();
    NtPictures.begin(photos);
    NtPlace.begin(fields);
  }

  async function send(what, more) {
    if (!draft || draft.leaving) return;
    const { key, at, proof } = Object.assign(draft, { leaving: true });
    tell("load", say("sending"));
    const fields = Object.assign({ key, edited: at ? "1" : "", said: said.value, telephone: telephone.value }, NtPlace.fields(), more);
    const record = { fields, at: at || Date.now(), title: [what, NtPlace.name()].filter(Boolean).join(" · "), photos: await NtPictures.bytes() };
    Object.assign(fields, await Promise.race([proof, new Promise((resolve) => setTimeout(resolve, PROVING_MS))]));
    await NtOutbox.put(record);
    await NtSent.read();
    draft = null;
    location.replace(`#${record.at}`);
    NtSent.flush();
  }

  /** The portal checks the number properly. This spares a report that waits offline a late refusal. */
  function submit(event) {
    event.preventDefault();
    if (shown !== "what") return;
    const figures = telephone.value.replace(/\D/g, "").length, wrong = telephone.value.trim() && (figures < 8 || figures > 15);
    tell("kind-wrong", !kind.value && say("need_kind"));
    tell("telephone-wrong", wrong && say("bad_telephone"));
    if (kind.value && !wrong) return send(kindName(), { kind: kind.value });
    (kind.value ? telephone : kind[0]).focus();
    $(kind.value ? "telephone-wrong" : "kind-wrong").scrollIntoView({ block: "center" });
  }

  function start(input) {
    const full = NtSent.unsent() >= MOST_UNSENT;
    tell("full", full && say("full", { count: MOST_UNSENT }));
    if (full) return;
    begin();
    if (input) NtPictures.choose(input);
    else location.hash = "place";
  }

  /** Keeps this page with its files, and no older ones. */
  async function keepForm() {
    await navigator.serviceWorker.register(form.dataset.worker, { scope: "/feedback" });
    const files = Array.from(document.querySelectorAll("script[src], link[href]"), (it) => it.src || it.href);
    const wanted = ["/feedback", form.dataset.proving, ...files].map((it) => new Request(it, { credentials: "same-origin" }));
    const cache = await caches.open("nt-form");
    await cache.addAll(wanted);
    for (const old of await cache.keys()) if (!wanted.some((it) => it.url === old.url)) await cache.delete(old);
  }

  document.querySelectorAll("[data-input]").forEach((key) => {
    key.onclick = (event) => { event.preventDefault(); start(key.dataset.input); };
  });
  for (const input of [$("camera"), $("gallery")]) input.onchange = () => {
    if (!input.files.length) return;
    if (!draft) begin();
    NtPictures.chosen(Array.from(input.files));
    input.value = "";
    location.hash = "photo";
  };
  $("to-what").onclick = () => { if (NtPlace.told()) location.hash = "what"; };
  form.onsubmit = submit;
  form.addEventListener("change", () => kind.value && tell("kind-wrong", ""));
  form.addEventListener("change", ({ target }) => {
    if (target.name !== "kind") return;
    hintAtSame();
    $("sent-before-box").scrollIntoView({ block: "center" });
  });
  telephone.oninput = () => tell("telephone-wrong", "");
  NtPlace.onjoin = (it) => (NtSent.has(it.code) ? location.assign(`/feedback/${it.code}`) : send(it.title, { same: it.code, kind: it.kind }));
  NtSent.onchange = show;
  NtSent.onedit = (record) => { begin(record); location.hash = "what"; };
  NtSent.edited = (record) => STEPS.includes(shown) && draft && draft.key === record.fields.key;
  addEventListener("hashchange", () => { show(); if (!STEPS.includes(shown) && draft && draft.at) NtSent.flush(); });
  addEventListener("online", NtSent.flush);
  document.addEventListener("visibilitychange", () => document.hidden || NtSent.flush());
  NtSent.flush();
  NtSent.drawAround();
  keepForm().catch(() => {}); // only over HTTPS
})();
