/** What a person may do beside the one thing that is due: the list behind ⋯, shorter or longer by who they are. */

import { text } from "../../hub/client/catalogue.ts";
import { type MenuAct, grouped } from "../../hub/client/parts/Menu.tsx";
import { chooseLanguage, language } from "../../hub/client/theme.ts";
import { sayBox } from "./box/words.ts";
import { documentActs } from "./documents/acts.ts";
import { isAsker } from "./my-questions.ts";
import { callOf, messagesOf } from "./notices.ts";
import { MEETINGS, ownPageActs } from "./own-pages.ts";
import { myMicrophone } from "./own-microphone.ts";
import { attends } from "./standing.ts";
import type { Tablet } from "./tablet.ts";
import { say } from "./words.ts";

export function otherActs(tablet: Tablet): readonly MenuAct[] {
  return [...ownPageActs(tablet), ...speaking(tablet), ...documentActs(tablet), ...looking(tablet), ...calling(tablet), ...account(tablet), ...leaving(tablet)];
}

function speaking(tablet: Tablet): readonly MenuAct[] {
  const { live } = tablet;
  const own = live.parts.own.value;
  if (own === undefined || !live.allowed("AskToSpeak")) return [];
  const acts: MenuAct[] = [];
  if (own.roles.includes("delegate") && !live.parts.session.value?.host) {
    acts.push({
      id: "order", label: say("tablet.point_of_order"), icon: "hand",
      onAct: () => void tablet.act("order", { do: "AskToSpeak", kind: "point_of_order" }),
    });
  }
  if (own.request?.place !== undefined) {
    acts.push({ id: "write", label: say("tablet.write_instead"), icon: "page", onAct: () => beginWriting(tablet) });
  }
  return [...acts, ...microphone(tablet)];
}

function microphone(tablet: Tablet): readonly MenuAct[] {
  const own = tablet.live.parts.own.value;
  const floor = tablet.live.parts.floor.value;
  const host = tablet.live.parts.session.value?.host;
  if (host && (host.online || own?.room === "hall")) return [];
  const state = myMicrophone(tablet.live);
  if (floor === undefined || (state !== "closed" && state !== "cut")) return [];
  const opens = floor.microphones.mode === "open" && state === "closed";
  return [{
    id: "microphone", icon: "microphone",
    label: say(opens ? "tablet.microphone_open_key" : "tablet.microphone_ask_key"),
    onAct: () => openMicrophone(tablet),
  }];
}

/** Afar the same press opens the device too, once the hub agrees. */
export function openMicrophone(tablet: Tablet): void {
  tablet.joining.speak();
  void tablet.act("microphone", { do: "OpenMicrophone" });
}

function looking({ live, view, booth }: Tablet): readonly MenuAct[] {
  const { plan, votes, versions, own, questioning, elections } = live.parts;
  const look = (is: "questions" | "elections" | "seats" | "votes" | "versions" | "notices" | "manual" | "site" | "keys", label: string, icon: NonNullable<MenuAct["icon"]>): MenuAct =>
    ({ id: is, label, icon, onAct: () => { view.value = { is }; } });
  const acts: MenuAct[] = [];
  if (own.value?.roles.includes("room_operator")) acts.push(look("site", say("tablet.afar.room_roll"), "people"));
  if (booth.value?.keeper.duty.value) acts.push(look("keys", sayBox("booth.keys"), "lock"));
  const questions = Object.keys(own.value?.questions ?? {}).length;
  const asks = live.allowed("AskInWriting") && isAsker(own.value) && Object.keys(questioning.value?.holders ?? {}).length > 0;
  const decided = versions.value;
  if ((votes.value?.order.length ?? 0) > 0) acts.push(look("votes", say("tablet.votes"), "vote"));
  acts.push(
    ...grouped(say("tablet.menu_questions"), [
      (asks || questions > 0) && look("questions", questions > 0 ? say("tablet.questions_count", { count: questions }) : say("tablet.questions"), "page"),
      (elections.value?.order.length ?? 0) > 0 && look("elections", say("tablet.elections"), "people"),
    ]),
    ...grouped(say("tablet.menu_seats"), [
      Object.keys(plan.value?.seats ?? {}).length > 0 && look("seats", say("tablet.seats"), "people"),
      decided && decided.order.length + decided.proposals_order.length > 0 && look("versions", say("tablet.versions"), "page"),
    ]),
  );
  const count = messagesOf(own.value).length;
  if (count > 0) acts.push(look("notices", say("tablet.notices_count", { count }), "bell"));
  return [...acts, look("manual", text("words.manual"), "help")];
}

/** The other language is named in its own words, for whoever cannot read this one. */
function account({ view }: Tablet): readonly MenuAct[] {
  const english = language.value === "en";
  return grouped(say("tablet.menu_account"), [
    { id: "settings", label: say("tablet.settings"), icon: "sliders", onAct: () => { view.value = { is: "settings" }; } },
    { id: "language", label: english ? "Tiếng Việt" : "English", icon: "debate", onAct: () => chooseLanguage(english ? "vi" : "en") },
    { id: "meetings", label: say("tablet.choose_meeting"), icon: "page", onAct: () => location.assign(MEETINGS) },
    { id: "account", label: say("tablet.account"), icon: "lock", onAct: () => location.assign("/account") },
  ]);
}

/** Calls, takes the call back, or says that somebody is on the way. */
function callAct(tablet: Tablet, whom: "secretary" | "technician", asks: "CallSecretary" | "CallTechnician"): MenuAct {
  const call = callOf(tablet.live.parts.own.value, `call_${whom}`);
  const state = call === undefined ? "none" : call.answered_by === undefined ? "called" : "coming";
  const command = call ? { do: "RetireNotice" as const, notice: call.id } : { do: asks };
  return { id: whom, label: say(`tablet.${whom}_${state}`), icon: "bell", onAct: () => void tablet.act(`call_${whom}`, command) };
}

export function secretaryAct(tablet: Tablet): MenuAct {
  return callAct(tablet, "secretary", "CallSecretary");
}

export function calling(tablet: Tablet): readonly MenuAct[] {
  return tablet.live.allowed("CallTechnician") && !tablet.live.parts.session.value?.host ? [callAct(tablet, "technician", "CallTechnician")] : [];
}

function leaving({ live, view }: Tablet): readonly MenuAct[] {
  const own = live.parts.own.value;
  if (own === undefined || !attends(own) || !live.allowed("LeaveEarly")) return [];
  return [{ id: "leave", label: say("tablet.leave"), danger: true, onAct: () => { view.value = { is: "leave" }; } }];
}

/** Begins an opinion in writing, or goes on with the one begun: on my waiting request, else on the item under way. */
export function beginWriting({ live, drafts, view }: Tablet): void {
  drafts.begin(live.parts.agenda.value?.under_way, live.parts.own.value?.can_write);
  view.value = { is: "write" };
}
