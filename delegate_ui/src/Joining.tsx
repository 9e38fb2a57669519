/** Taking part from afar: who is seen and heard inside. */

import type { JSX } from "preact";
import { askForScreen, canShare } from "../../hub/client/media/sharing.ts";
import { turned, say } from "../../hub/client/media/words.ts";
import { Icon } from "../../hub/client/parts/Icon.tsx";
import { Key } from "../../hub/client/parts/Key.tsx";
import { mayJoin, operates } from "./joining.ts";
import type { Tablet } from "./tablet.ts";

/** One line for whoever takes part from afar: how it stands with being seen and heard. */
export function JoinStrip({ tablet }: { tablet: Tablet }): JSX.Element | null {
  const { joining, live } = tablet;
  if (!mayJoin(live) || tablet.view.value.is === "join") return null;
  const open = (): void => { tablet.view.value = { is: "join" }; };
  if (!joining.inside.value) {
    return <Strip icon="screen" text={say("hybrid.not_heard")}><Key icon="screen" onPress={open}>{say("hybrid.join")}</Key></Strip>;
  }
  const leave = <Inside tablet={tablet} />;
  if (joining.sender.state.value === "broken") {
    return <Strip icon="lost" text={turned(joining.sender.reason.value)} hint={say("hybrid.reconnecting")}>{leave}</Strip>;
  }
  if (live.parts.own.value?.admitted !== true) {
    return <Strip icon="clock" text={say("hybrid.waiting")} hint={say("hybrid.waiting_hint")}>{leave}</Strip>;
  }
  const heard = isHeard(tablet);
  const hint = joining.sender.shared.value ? say("hybrid.sharing") : spared(tablet) ?? say("hybrid.in_room");
  return (
    <Strip icon={heard ? "microphone" : "mute"} text={say(heard ? "hybrid.heard_now" : "hybrid.not_heard")} hint={hint} live={heard}>
      {leave}
    </Strip>
  );
}

/** What goes over this line, and what it is too narrow for. */
function spared({ joining }: Tablet): string | undefined {
  const { byHand, level } = joining.sparing;
  if (byHand.value) return say("hybrid.spares_hand");
  return level.value === 0 ? undefined : say(`hybrid.spares_${level.value}`);
}

/** What somebody inside may do with their own picture. */
function Inside({ tablet }: { tablet: Tablet }): JSX.Element {
  const { picture, sender, show, sparing, leave } = tablet.joining;
  const seen = picture.value;
  const alone = sparing.byHand.value;
  return (
    <div class="mine">
      {sender.shared.value
        ? <Key icon="close" onPress={() => void sender.share(undefined)}>{say("hybrid.share_end")}</Key>
        : sender.mayShare.value && canShare() && <Key icon="screen" onPress={() => void askForScreen().then((screen) => screen && sender.share(screen))}>{say("hybrid.share")}</Key>}
      <Key look="plain" pressed={alone} onPress={() => { sparing.byHand.value = !alone; }}>{say(alone ? "hybrid.sound_only_end" : "hybrid.sound_only")}</Key>
      {!alone && <Key look="plain" onPress={() => void show(!seen)}>{say(seen ? "hybrid.camera_off" : "hybrid.camera_on")}</Key>}
      <Key look="plain" onPress={leave}>{say("hybrid.leave")}</Key>
    </div>
  );
}

interface StripProps { icon: "screen" | "lost" | "clock" | "microphone" | "mute"; text: string; hint?: string; live?: boolean; children?: JSX.Element }

function Strip({ icon, text, hint, live, children }: StripProps): JSX.Element {
  return (
    <div class={`strip afar${live ? " heard" : ""}`} role="status">
      <Icon name={icon} />
      <div><b>{text}</b> {hint && <span>{hint}</span>}</div>
      {children}
    </div>
  );
}

/** My own microphone; for a room its operator looks after, that of whoever speaks there. */
function isHeard(tablet: Tablet): boolean {
  const { floor, own, attendance } = tablet.live.parts;
  const open = floor.value?.microphones.open ?? [];
  if (!operates(tablet.live)) return open.includes(own.value?.person ?? "");
  return open.some((person) => attendance.value?.people[person]?.room === own.value?.room);
}
