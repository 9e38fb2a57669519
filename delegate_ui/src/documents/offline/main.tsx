/** The page that the service worker shows while the hub is away. It has no socket, and no code of a vote. */

import { effect } from "@preact/signals";
import { render } from "preact";
import "../../../../hub/client/fonts.css";
import "../../../../hub/client/style/parts.css";
import { watchLimits } from "../../../../hub/client/forms/limits.ts";
import { dress } from "../../../../hub/client/theme.ts";
import "../../tablet.css";
import "../reader.css";
import "../brief/brief.css";
import "../notes/notes.css";
import "./offline.css";
import "../../compact.css";
import { plugNotes } from "../notes/plugin.tsx";
import { createReader } from "../reader.ts";
import { itemInAddress, keepInAddress } from "../sitting.ts";
import { LOOK_MS } from "./lease.ts";
import { OfflinePage, missingOf, openItem } from "./OfflinePage.tsx";
import { returnWithHub } from "./returning.ts";
import { copiesAlone, ledger } from "./sources.ts";

watchLimits();
dress("tablet", document.documentElement.lang === "en" ? "en" : "vi");

// It also stands in for `/`, which would lose the open page on the way back to the live screen.
history.replaceState(history.state, "", `/tablet${location.search}`);

const reader = createReader(copiesAlone());
const back = returnWithHub();
effect(() => { reader.items.value = ledger.value?.items ?? []; });
plugNotes(reader);
reader.plug({ remark: ({ id }) => missingOf(id) });
setInterval(reader.refresh, LOOK_MS);

void reader.refresh().then(() => {
  openItem.value = itemInAddress();
  keepInAddress(reader, openItem);
  render(<OfflinePage reader={reader} back={back} />, document.getElementById("screen") ?? document.body);
});
