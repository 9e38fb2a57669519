/** A display of the hall: it shows what the meeting is at, plays those afar and looks after itself. */

import { computed, effect } from "@preact/signals";
import { render } from "preact";
import "../../hub/client/fonts.css";
import { pageOptions, startLive } from "../../hub/client/live.ts";
import { past } from "../../hub/client/past.ts";
import { createPresented } from "../../hub/client/presenting/presented.ts";
import { pictureOf } from "../../hub/client/scenes/picture.ts";
// The scenes' letters come after the parts', which they enlarge.
import "../../hub/client/style/parts.css";
import "../../hub/client/scenes/scenes.css";
import { dress, theme } from "../../hub/client/theme.ts";
import { keepAwake } from "../../hub/client/wake.ts";
import { createCameras } from "./cameras.tsx";
import { createCaption } from "./captions.ts";
import { createWarning } from "./checking.ts";
import { Display } from "./Display.tsx";
import "../../hub/client/media/film.css";
import "./display.css";
import { followTheDoor, languageOf, mayReload, themeOf } from "./display.ts";
import { createLoudspeaker } from "./loudspeaker.ts";
import { needsSound } from "./sound.ts";
import { createStage } from "./stage.ts";

const SCENE_MS = 420;
const query = new URLSearchParams(location.search);
dress("hall", languageOf(query, document.documentElement.lang));
theme.value = themeOf(query);

const room = query.get("room");
const live = startLive({
  ...pageOptions(),
  ...(room === null ? {} : { room }),
  mayReload: (): boolean => mayReload(picture.peek(), needed.peek() && loudspeaker.state.peek() !== "blocked") && !stage.changing(),
});
const presented = createPresented(live, "wall");
const picture = computed(() => ({ ...pictureOf(live.parts, live.link), presented: presented.onWall.value, served: live.welcome.value?.session }));
const presenting = computed(() => live.parts.presentation.value !== undefined);
effect(() => (presenting.value ? live.following.follow() : undefined));
const calm = matchMedia("(prefers-reduced-motion: reduce)");
const stage = createStage(picture, () => (calm.matches || past !== undefined ? 0 : SCENE_MS));
const cameras = createCameras(live, picture);
const loudspeaker = createLoudspeaker(live.media, cameras);
const ownRoom = computed(() => live.welcome.value?.room ?? "");
const needed = computed(() => cameras.offered.value && needsSound(picture.value, ownRoom.value));
const warning = createWarning(picture, needed, loudspeaker);
const caption = createCaption(live.media.caption, computed(() => live.parts.floor.value?.speech?.id));
followTheDoor(live);
// A browser fetches a font when it is first used: a new scene would stand in other letters until then.
document.fonts.forEach((face) => void face.load().catch(() => undefined));
if (past === undefined) keepAwake();

render(<Display stage={stage} now={live.now} cameras={cameras} loudspeaker={loudspeaker} warning={warning} room={ownRoom} caption={caption} recording={live.media.recording} />, document.getElementById("screen") ?? document.body);
