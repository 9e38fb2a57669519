/** The page of an online meeting's call, for members and for guests of its link. */

import { effect } from "@preact/signals";
import { render } from "preact";
import { fetchPatiently } from "../../../hub/client/patience.ts";
import { unlockSound } from "../../../hub/client/alarm.ts";
import "../../../hub/client/fonts.css";
import { pageOptions, startLive } from "../../../hub/client/live.ts";
import "../../../hub/client/style/parts.css";
import "../../../hub/client/media/film.css";
import "../../../hub/client/media/devices.css";
import { dress } from "../../../hub/client/theme.ts";
import { keepAwake } from "../../../hub/client/wake.ts";
import "./call.css";
import { Call } from "./call.ts";
import { Message, Room } from "./Room.tsx";
import { say } from "./words.ts";

const POLL_MS = 2_000;
const { state, session = "", attend } = document.body.dataset;
const root = document.getElementById("screen") ?? document.body;

/** A waiting guest has no socket, and learns only that the wait is over. */
async function poll(): Promise<void> {
  const now = await fetchPatiently("?state")
    .then((answer) => (answer.ok ? answer.text() : state))
    .catch(() => state);
  if (now === state) setTimeout(() => void poll(), POLL_MS);
  else location.reload();
}

dress("desk", document.documentElement.lang === "en" ? "en" : "vi");
keepAwake();
window.name = `call-${session}`; // the target of CallLink
if (state === "waiting") {
  render(<Message title={say("call.title")} text={say("call.wait")} />, root);
  void poll();
} else {
  const live = startLive({ ...pageOptions(), mayReload: () => !call.inside.value });
  const call: Call = new Call(live, session, attend !== undefined);
  // The hub's page tells a guest why they are out.
  effect(() => {
    if (state !== undefined && call.stage.value === "signed_out") location.reload();
  });
  unlockSound();
  render(<Room call={call} />, root);
}
