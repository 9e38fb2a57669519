/** The desk from which a sitting is chaired; presidium, secretaries, clerks and technicians see the same page with narrower rights. */

import { render } from "preact";
import { watchLimits } from "../../hub/client/forms/limits.ts";
import { unlockSound, watchAlarms } from "../../hub/client/alarm.ts";
import "../../hub/client/fonts.css";
import { pageOptions, startLive } from "../../hub/client/live.ts";
import { past } from "../../hub/client/past.ts";
// The scenes' letters come after the parts', which they enlarge.
import "../../hub/client/style/parts.css";
import "../../hub/client/media/film.css";
import "../../hub/client/media/devices.css";
import "../../hub/client/scenes/scenes.css";
import "../../hub/client/documents/page.css";
import "../../hub/client/presenting/presenter.css";
import { dress } from "../../hub/client/theme.ts";
import { keepAwake } from "../../hub/client/wake.ts";
import { followHandOver } from "./change-person.ts";
import { createDesk } from "./desk.ts";
import { keepLobby } from "./lobby-bell.ts";
import { guardDoublePresses, leaveKeyboardFree } from "./pointing.ts";
import { listenToKeys } from "./shortcuts.ts";
import { Screen } from "./Screen.tsx";
import "./style/desk.css";

const council = document.documentElement.lang === "en" ? "en" : "vi";
watchLimits();
dress("desk", council);

const room = new URLSearchParams(location.search).get("room");
const live = startLive({ ...pageOptions(), ...(room === null ? {} : { room }), mayReload: () => desk.opened.value === undefined });
const desk = createDesk(live);

if (past === undefined) {
  watchAlarms(live.parts, live.ballot, live.now, () => desk.facts.value.fresh);
  unlockSound();
  keepAwake();
  listenToKeys(desk);
  leaveKeyboardFree();
  guardDoublePresses();
  keepLobby(desk);
  followHandOver(live, () => desk.facts.value);
}

render(<Screen desk={desk} />, document.getElementById("screen") ?? document.body);
