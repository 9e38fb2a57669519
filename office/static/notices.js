// Opens the notices over the page, so that a form in hand stays. Without this they are a page.

const PATH = "/office/notices";
const bell = document.querySelector(`.top [href="${PATH}"]`);

async function load(address, options = {}) {
  const answer = await fetch(address, { ...options, signal: AbortSignal.timeout(10_000) });
  if (!answer.ok) throw new Error(answer.statusText);
  return new DOMParser().parseFromString(await answer.text(), "text/html");
}

async function readAll(drawer, form) {
  const page = await load(PATH, { method: "POST", body: new URLSearchParams(new FormData(form)) });
  for (const region of [".top", ".tabs-foot"]) {
    const link = `${region} [href="${PATH}"]`;
    document.querySelector(link).replaceChildren(...page.querySelector(link).childNodes);
  }
  drawer.close();
}

async function openDrawer() {
  const drawer = (await load(`${PATH}?drawer`)).querySelector(".drawer");
  document.querySelector(".drawer")?.remove();
  // A press on the backdrop has the dialog itself as its target.
  drawer.addEventListener("click", ({ target }) => target === drawer && drawer.close());
  drawer.querySelector(".pager").addEventListener("submit", instead((form) => readAll(drawer, form)));
  document.body.append(drawer);
  drawer.showModal();
}

/** Where the act fails, the page of notices says why: in another tab, which loses nothing typed here. */
function instead(act) {
  return (event) => {
    event.preventDefault();
    act(event.target).catch(() => open(PATH));
  };
}

if (location.pathname !== PATH) bell?.addEventListener("click", instead(openDrawer));
