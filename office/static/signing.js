// Carries digests from the hub to the token's agent on this PC, and signatures back. It never sees the PIN.

const line = document.querySelector("[data-agent]");
const form = document.getElementById("act");
const SECONDS = { certificate: 60, sign: 300, hub: 200 }; // a browser may ask for leave, and a person types the PIN

/** A failure that has words for the signer. */
class Told extends Error {}

async function askAgent(path, wish = {}) {
  const options = { method: "POST", body: JSON.stringify(wish), signal: AbortSignal.timeout(SECONDS[path] * 1000) };
  const asked = await fetch(`${line.dataset.agent}/${path}`, options).catch(() => { throw new Told(line.dataset.away); });
  const answer = await asked.json();
  if (!asked.ok) throw new Told(line.dataset[answer.reason?.replace("signing.", "")] ?? line.dataset.away);
  return answer;
}

async function askHub(path, fields) {
  const body = new URLSearchParams([["token", form.elements.token.value], ...fields]);
  const answer = await (await fetch(path, { method: "POST", body, signal: AbortSignal.timeout(SECONDS.hub * 1000) })).json();
  if (answer.refused) throw new Told(answer.refused);
  return answer;
}

async function findToken() {
  try {
    const found = await askAgent("certificate");
    line.textContent = line.dataset.found.replace(/\{(name|until)\}/g, (_, part) => found[part]);
    return found;
  } catch (failure) {
    line.textContent = failure instanceof Told ? failure.message : line.dataset.away;
    throw failure;
  }
}

/** A paper that is done leaves the form, so that a second try takes only the others. */
async function signAll(boxes, busy) {
  const [bar, words] = [busy.querySelector("progress"), busy.querySelector(".say")];
  const working = words.textContent;
  const titles = boxes.map((box) => box.labels[0].textContent);
  const papers = boxes.map((box) => ["paper", box.value]);
  const count = boxes.length * Number(form.dataset.each);
  let step = await askHub(form.action, [["way", "token"], ["chain", (await findToken()).chain], ...papers]);
  let grant = "";
  while (!step.done) {
    [bar.max, bar.value] = [boxes.length, boxes.length - step.left];
    for (const box of boxes.slice(0, bar.value)) box.closest("li").remove();
    if (!grant) words.textContent = form.dataset.pin;
    const signed = await askAgent("sign", { digest: step.digest, titles, count, grant }).finally(() => { words.textContent = working; });
    grant = signed.grant;
    step = await askHub(step.to, [["signature", signed.signature]]);
  }
  location.assign(step.done);
}

function takeOverForm() {
  const [told, busy] = [document.getElementById("token-told"), form.querySelector("[data-busy]")];
  let signing = false;
  const submit = (event) => {
    const boxes = [...form.querySelectorAll("[name=paper]:checked")];
    if (form.elements.way.value !== "token" || boxes.length === 0) return;
    event.preventDefault();
    event.stopPropagation(); // the form is not sent, so what office.js does for a sent one must not happen
    if (signing) return;
    [signing, told.hidden, busy.hidden] = [true, true, false];
    signAll(boxes, busy).catch((failure) => {
      told.querySelector("span").textContent = failure instanceof Told ? failure.message : form.dataset.failed;
      [signing, told.hidden, busy.hidden] = [false, false, true];
    });
  };
  document.addEventListener("submit", (event) => { if (event.target === form) submit(event); }, true);
}

if (form) takeOverForm();
findToken().catch(() => {});
