// Names the meetings of which this browser still holds lines; their typing page sends them.
import { everything } from "./bundle/unsent-store.js";

const place = document.querySelector("[data-unsent-lines]");
const counts = new Map();
for (const record of await everything().catch(() => [])) {
  if (record.page?.startsWith("/office/voter-meetings/") === false) continue; // a field visit's
  if (record.key || record.fresh?.text) counts.set(record.meeting, (counts.get(record.meeting) ?? 0) + 1);
}
for (const [meeting, count] of counts) {
  const link = document.createElement("a");
  const textContent = place.dataset.unsentLines.replace("{count}", count);
  place.append(Object.assign(link, { className: "note strong", href: `/office/voter-meetings/typing/${meeting}`, textContent }));
  place.hidden = false;
}
