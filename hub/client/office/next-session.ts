/** The form of the next session: keeps the proposed values in step with the day, the term and the number. */

const TYPING_PAUSE_MS = 300;

let latest = 0;
let timer: ReturnType<typeof setTimeout> | undefined;

function control(root: ParentNode, name: string): HTMLInputElement | HTMLSelectElement | null {
  return root.querySelector(`#form [name="${name}"]`);
}

/** A field follows the proposal until the clerk changes it. Its hidden `was:` field holds the proposal. */
function follow(name: string, page: Document): void {
  const field = control(document, name);
  const fresh = control(page, name);
  const proposal = control(document, `was:${name}`);
  const proposed = control(page, `was:${name}`)?.value ?? "";
  if (field === null || fresh === null || proposal === null) return;
  const value = field.value === proposal.value ? proposed : field.value;
  if (field instanceof HTMLSelectElement && field.innerHTML !== fresh.innerHTML)
    field.replaceChildren(...Array.from(fresh.children));
  if (field.value !== value) field.value = value;
  // Somebody who is not in the new term's list must be chosen again.
  if (field instanceof HTMLSelectElement && field.selectedIndex < 0) field.selectedIndex = 0;
  proposal.value = proposed;
}

async function refresh(form: HTMLFormElement): Promise<void> {
  const own = latest;
  const body = new FormData(form);
  body.set("check", "1");
  const response = await fetch(form.action, { method: "POST", body });
  const page = new DOMParser().parseFromString(await response.text(), "text/html");
  const people = page.querySelector("#people");
  if (own !== latest || people === null) return;
  body.forEach((_, name) => {
    follow(name, page);
  });
  document.querySelector("#people")?.replaceWith(people);
}

document.querySelector("#form")?.addEventListener("input", ({ currentTarget: form, target }) => {
  if (!(form instanceof HTMLFormElement) || target instanceof HTMLTextAreaElement) return;
  latest += 1;
  clearTimeout(timer);
  // Sending the form reports a lost connection.
  timer = setTimeout(() => {
    refresh(form).catch(() => null);
  }, TYPING_PAUSE_MS);
});
