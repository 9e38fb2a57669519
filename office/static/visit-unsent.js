// Sends what this device still holds of the visitor's field visits, and links to what is left.
import { everything } from "./bundle/unsent-store.js";
import { VisitOutbox } from "./visit-outbox.js";

const place = document.querySelector("[data-unsent-notes]");
const { person, unsentNotes, sentNotes } = place.dataset;

async function send(path) {
  const link = Object.assign(document.createElement("a"), { className: "note strong", href: path });
  const outbox = new VisitOutbox(path, person, null, () => {
    const left = outbox.waiting.size + Number(outbox.drafted);
    link.textContent = left ? unsentNotes.replace("{count}", left) : sentNotes;
    outbox.report();
  });
  outbox.drafted = Boolean(await outbox.open());
  place.append(link);
  place.hidden = false;
  outbox.changed();
  outbox.flush();
}

const own = (await everything().catch(() => [])).filter((one) => one.meeting === `${one.page}/${person}`);
for (const path of new Set(own.map((one) => one.page))) if (path !== location.pathname) send(path);
