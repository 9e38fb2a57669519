/** What the scenes tell, taken from the hub's parts: which item, who is next, where somebody belongs. */

import { text } from "../catalogue.ts";
import { numberOf } from "../figures.ts";
import { HOME } from "../media/party.ts";
import { itemSubject } from "../item-subject.ts";
import type { AgendaPart, AttendancePart, PeoplePart, PersonShape } from "../protocol.ts";
import { isShutOut } from "../shut-out.ts";
import type { Picture } from "./picture.ts";
import { say } from "./words.ts";

export interface Entry {
  readonly number: number | undefined;
  readonly title: string;
}

export function entryOf(agenda: AgendaPart | undefined, id: string | undefined): Entry | undefined {
  const item = id === undefined ? undefined : agenda?.items[id];
  return item && { number: numberOf(agenda, id), title: itemSubject(item.title, agenda) };
}

/** Name the vote that was just annulled, the telling words first: Mục 39 “Dự toán thu ngân sách”. */
export function annulledName({ agenda, scene }: Pick<Picture, "agenda" | "scene">): string | undefined {
  if (scene?.annulled_title === undefined) return undefined;
  const [number, subject] = [numberOf(agenda, scene.annulled_item), `“${itemSubject(scene.annulled_title, agenda)}”`];
  return number === undefined ? subject : `${text("words.item", { number })} ${subject}`;
}

/** What a break leads to: the item it interrupted, or the one that follows. */
export function afterBreak({ agenda, scene }: Picture): Entry | undefined {
  return entryOf(agenda, agenda?.under_way) ?? entryOf(agenda, scene?.next_item);
}

export function nameOf(people: PeoplePart | undefined, person: string | undefined): string {
  return (person === undefined ? undefined : people?.people[person]?.name) ?? "";
}

/** Under a name: the delegate group on its lines, or the office somebody holds; a remote room takes the last line. */
export function belonging(picture: Picture, person: PersonShape | undefined): readonly string[] {
  if (person === undefined) return [];
  const group = person.group === undefined ? undefined : picture.people?.groups[person.group];
  const lines = group === undefined ? [] : group.split(/\s+-\s+/u);
  const room = picture.session?.rooms[person.room];
  const site = room?.kind === "remote" ? room.name : undefined;
  if (lines.length === 0 && person.title !== "") return site === undefined ? [person.title] : [person.title, site];
  return site === undefined ? lines : [...lines.slice(0, 1), site];
}

/** Splits the delegates who attend online into those at remote sites and those at home. */
export function attendingRemotely(roll: AttendancePart, people: PeoplePart | undefined): { atSites: number; atHome: number } {
  const counts = (id: string): boolean => people?.people[id]?.mandate === true && !isShutOut(roll, id);
  const atHome = Object.entries(roll.people).filter(([id, { kind, room }]) => kind === "online" && room === HOME && counts(id)).length;
  return { atSites: roll.online - atHome, atHome };
}

/** The parts of a day as the office wrote it, `2026-12-08` or with a time behind it. */
export function dayOf(written: string): { day: number; month: number; year: number } | undefined {
  const found = /^(\d{4})-(\d{2})-(\d{2})/u.exec(written);
  return found ? { year: Number(found[1]), month: Number(found[2]), day: Number(found[3]) } : undefined;
}

/** How a council is called on a wall that has no room for all of it. */
export function shortCouncil(council: string): string {
  return council.replace(/^hội đồng nhân dân(?=\s)/iu, "HĐND");
}

/** The first session is "thứ nhất", never "thứ 1". */
export function sessionWords(number: string): string {
  return Number(number) === 1 ? say("hall.session_first") : say("hall.session", { number });
}

/** Keeps on one line what is read in one breath: "khóa XVIII", "số 8", "tỉnh Nghệ An", "7 phút". */
export function together(words: string): string {
  return words
    .replace(/(^|\s)(hội)\s+(đồng)\s+(nhân)\s+(dân)(?=[\s,.;]|$)/giu, "$1$2\u00a0$3\u00a0$4\u00a0$5")
    .replace(/(^|\s)(khóa|thứ|số|năm|nhóm|quý|điều|khoản|mục)\s+(?=[\dIVXLC]+\b)/giu, "$1$2\u00a0")
    .replace(/\b(\d{4}) ([-–]) (?=\d{4}\b)/gu, "$1\u00a0$2\u00a0")
    .replace(/(\d)\s+(?=(?:phút|giây|giờ|năm|triệu|tỷ|đồng|ha|km|%)(?=[\s,.;)]|$))/gu, "$1\u00a0")
    .replace(/(^|\s)(tỉnh|huyện|xã|phường)\s+(\p{Lu}\S*)\s+(?=\p{Lu})/gu, "$1$2\u00a0$3\u00a0");
}
