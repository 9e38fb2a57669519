/** What the keys of somebody afar do, and what their menu has beside a tablet's. */

import { askForScreen, canShare } from "../../../hub/client/media/sharing.ts";
import { say as hybrid } from "../../../hub/client/media/words.ts";
import type { IconName } from "../../../hub/client/parts/Icon.tsx";
import type { MenuAct } from "../../../hub/client/parts/Menu.tsx";
import { standingActs } from "../Edge.tsx";
import { back } from "../Panel.tsx";
import type { Tablet } from "../tablet.ts";
import { type TabletKey, say } from "../words.ts";
import type { Afar } from "./afar.ts";
import { canFill, canFloat, floating, fullScreen, toggleFloating, toggleFullScreen } from "./display.ts";
import type { AfarGold } from "./state.ts";

function giveBack({ tablet, facts }: Afar, how: "YieldFloor" | "PostponeSpeech"): void {
  const speech = facts.peek().speech?.id;
  if (speech !== undefined) void tablet.act(`${how}:${speech}`, { do: how, speech });
}

export function postpone(afar: Afar): void {
  giveBack(afar, "PostponeSpeech");
}

export function pressGold(afar: Afar, gold: AfarGold): void {
  const { joining, view } = afar.tablet;
  const spare = joining.devices.spare.peek();
  switch (gold) {
    case "join": case "devices": view.value = { is: gold }; return;
    case "speak": case "unmute": return joining.speak();
    case "finish": return giveBack(afar, "YieldFloor");
    case "spare": return void (spare && joining.devices.choose("microphone", spare.id));
    case "room_ready": joining.ready.value = true; return;
    case "play": return; // Any touch starts the sound, and this was one.
  }
}

/** Shows the agenda in the picture's place, or puts it away again. */
export function agendaAct(tablet: Tablet): MenuAct & { readonly on: boolean } {
  const on = tablet.tab.value === "agenda" && tablet.view.value.is === "now";
  const onAct = (): void => {
    back(tablet);
    tablet.tab.value = on ? "now" : "agenda";
  };
  return { id: "agenda", icon: on ? "done" : "agenda", label: say("tablet.tab_agenda"), on, onAct };
}

/** The other way to lay out the pictures, the full screen and the floating window. What is on has a tick. */
function viewActs({ tablet, layout, note, facts, state }: Afar): readonly MenuAct[] {
  const pictured = facts.value.moment === "open" && state.value.is !== "waiting" && state.value.is !== "outside";
  const view = (id: "speaker" | "gallery" | "full" | "floating", icon: IconName, onAct: () => void): MenuAct =>
    ({ id, icon, onAct, label: say(`tablet.afar.view_${id}`) });
  const other = layout.value === "speaker" ? "gallery" : "speaker";
  const lay = (): void => {
    layout.value = other;
    tablet.tab.value = "now";
    back(tablet);
  };
  const ask = (toggle: () => Promise<void>, failed: TabletKey) => (): void => void toggle().catch(() => { note.value = failed; });
  return [
    pictured && view(other, other === "gallery" ? "grid" : "screen", lay),
    (pictured || fullScreen.value) && canFill() && view("full", fullScreen.value ? "done" : "expand", ask(toggleFullScreen, "tablet.afar.full_failed")),
    pictured && canFloat() && view("floating", floating.value ? "done" : "floating", ask(toggleFloating, "tablet.afar.floating_failed")),
  ].filter((one) => one !== false);
}

export function shareAct({ tablet: { joining: { sender } } }: Afar): MenuAct | undefined {
  if (sender.shared.value || !sender.mayShare.value || !canShare()) return undefined;
  return { id: "share", icon: "screen", label: hybrid("hybrid.share"), onAct: () => void askForScreen().then((screen) => screen && sender.share(screen)) };
}

export function menuActs(afar: Afar): readonly MenuAct[] {
  const { tablet } = afar;
  const { standing, inside, role } = afar.facts.value;
  const { told } = afar.state.value;
  const { byHand } = tablet.joining.sparing;
  // A tablet's menu opens the microphone already.
  const shown = [told.gold, ...told.keys, "microphone_open"];
  const rest = [...(standing.gold ? [standing.gold] : []), ...standing.keys].filter((key) => !shown.includes(key));
  const within: readonly MenuAct[] = [
    { id: "sound", icon: "link", label: hybrid(byHand.value ? "hybrid.sound_only_end" : "hybrid.sound_only"), onAct: () => { byHand.value = !byHand.value; } },
    { id: "hang_up", danger: true, label: role === "watcher" ? say("tablet.afar.watch_end") : hybrid("hybrid.leave"), onAct: () => { back(tablet); tablet.joining.leave(); } },
  ];
  const devices: MenuAct = { id: "devices", icon: "sliders", label: say("tablet.afar.devices"), onAct: () => { tablet.tab.value = "now"; tablet.view.value = { is: "devices" }; } };
  return [...viewActs(afar), ...(inside && role !== "watcher" ? [devices] : []), ...standingActs(tablet, rest), ...(inside ? within : [])];
}
