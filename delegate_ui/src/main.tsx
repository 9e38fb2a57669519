/** The tablet in front of a delegate; a remote participant, an invitee and an observer see the same page with less. */

import { effect } from "@preact/signals";
import { render } from "preact";
import { watchLimits } from "../../hub/client/forms/limits.ts";
import { unlockSound, watchAlarms } from "../../hub/client/alarm.ts";
import "../../hub/client/fonts.css";
import { pageOptions, startLive } from "../../hub/client/live.ts";
import { past } from "../../hub/client/past.ts";
import "../../hub/client/style/parts.css";
import { dress } from "../../hub/client/theme.ts";
import { keepAwake } from "../../hub/client/wake.ts";
import { createAfar } from "./afar/afar.ts";
import { keepOnBack } from "./back-key.ts";
import { openBooth } from "./box/booth.ts";
import { plugDraftCheck } from "./documents/DraftCheck.tsx";
import { followPresenters } from "./documents/following/plugin.tsx";
import { keepOffline } from "./documents/offline/keeping.ts";
import { plugRemarks } from "./documents/offline/Status.tsx";
import { readInSitting } from "./documents/sitting.ts";
import { rehearse } from "./rehearsing.ts";
import { goesTo } from "./rooming.ts";
import { Screen } from "./Screen.tsx";
import "./tablet.css";
import "./vote.css";
import "./microphone.css";
import "../../hub/client/media/film.css";
import "../../hub/client/media/devices.css";
import "./lobby.css";
import "./sheet.css";
import "./box/box.css";
import "./proposing.css";
import "./afar/layout.css";
import "./afar/narrow.css";
import "./documents/reader.css";
import "./documents/brief/brief.css";
import "./documents/draft-check.css";
import "./documents/notes/notes.css";
import "../../hub/client/presenting/presenter.css";
import "./documents/offline/offline.css";
import "./compact.css";
import { rememberPutAway } from "./put-away.ts";
import { createTablet, ownerOf } from "./tablet.ts";
import { watchTodos } from "./todos.ts";
import { guest } from "./words.ts";

const council = document.documentElement.lang === "en" ? "en" : "vi";
watchLimits();
dress("tablet", council);

const room = new URLSearchParams(location.search).get("room");
const live = startLive({
  ...pageOptions(),
  ...(room === null ? {} : { room }),
  mayReload: () => tablet.view.value.is === "now" && !tablet.reader.busy.value && !tablet.drafts.draft.value?.text,
});
const tablet = createTablet(live);

const HOME = "nghitruong.home_room";
const WRITES: ReadonlySet<string> = new Set(["write", "nominate", "nominate_sure", "amend"]);
/** Follows the group into its room and back; not while something is being written. */
effect(() => {
  const here = live.welcome.value?.room ?? "hall";
  const session = live.parts.session.value;
  const group = live.parts.own.value?.group_room;
  if (past !== undefined || WRITES.has(tablet.view.value.is) || live.parts.own.value === undefined) return;
  const to = goesTo({ here, group, home: sessionStorage.getItem(HOME) ?? "hall", session });
  if (to === undefined) return;
  if (group !== undefined && session?.rooms[here]?.kind !== "group") sessionStorage.setItem(HOME, here);
  const address = new URL(location.href);
  address.searchParams.set("room", to);
  location.replace(address);
});
effect(() => {
  const owner = ownerOf(live);
  if (owner === undefined) return;
  tablet.drafts.belongTo(owner);
  tablet.asking.belongTo(owner);
  tablet.nominating.belongTo(owner);
  tablet.amending.belongTo(owner);
  tablet.reading.belongTo(owner);
});
effect(() => { guest.value = live.parts.own.value?.roles.includes("delegate") === false; });
if (past === undefined) {
  rememberPutAway(live.parts.vote, tablet.putAway);
  openBooth(tablet);
  keepOffline(tablet);
  plugRemarks(tablet.reader);
  plugDraftCheck(tablet.reader);
  readInSitting(tablet);
  followPresenters(tablet);
  keepOnBack(tablet);
  watchAlarms(live.parts, live.ballot, live.now, () => tablet.fresh.value);
  unlockSound();
  keepAwake();
  rehearse(tablet);
  watchTodos(tablet);
}

render(<Screen afar={createAfar(tablet)} />, document.getElementById("screen") ?? document.body);
