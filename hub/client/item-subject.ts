/** Shorten an agenda item's title to its subject, for lists in which many titles begin alike. */

import type { AgendaPart } from "./protocol.ts";

const ADOPTING = /^(?:(?:thảo luận|xem xét|biểu quyết|quyết định)(?:,| và)? )*(?:thông qua )?/iu;
const RESOLUTION =
  /^(?:dự thảo )?nghị quyết(?: của (?:hđnd|hội đồng nhân dân)(?: (?:tỉnh|thành phố|xã|phường|đặc khu))?)?:? /iu;
const LINKING = /^(?:về việc |về |v\/v )?(?:quy định (?:về |(?!chi tiết|một số|tạm thời))|thông qua )?/iu;
/** After these words "Nghị quyết" is part of the subject: "Nghị quyết kỳ họp thứ 3". */
const NAMED = /^(?:và|số|kỳ họp|chung|chuyên đề|\p{N}|\p{P})(?!\p{L})/iu;

function capitalised(words: string): string {
  return words.charAt(0).toLocaleUpperCase("vi") + words.slice(1);
}

function tidied(title: string): string {
  return title.normalize("NFC").replace(/\s+/gu, " ").trim();
}

/** Return what follows the opening formula of a resolution's title, or undefined for another title. */
function afterFormula(title: string): string | undefined {
  const rest = tidied(title).replace(ADOPTING, "");
  return RESOLUTION.test(rest) ? rest.replace(RESOLUTION, "") : undefined;
}

/** "Thông qua dự thảo Nghị quyết quy định bảng giá đất" gives "Bảng giá đất". Other titles stay whole. */
function bareSubject(title: string): string {
  const rest = afterFormula(title);
  const isProperName =
    rest !== undefined &&
    rest !== rest.toUpperCase() &&
    /^\p{Lu}/u.test(rest) &&
    /hđnd|nhân dân/iu.test(title.slice(0, -rest.length));
  if (rest === undefined || NAMED.test(rest) || isProperName) return title;
  return capitalised(rest.replace(LINKING, "")) || title;
}

/** Keep what is done with the draft: "Thảo luận: Đặt tên đường". */
function subjectWithVerb(title: string): string {
  const [subject, verb] = [bareSubject(title), ADOPTING.exec(tidied(title))?.[0].trim()];
  return verb && subject !== title ? `${verb}: ${subject}` : title;
}

/** Give each title its shortest line that no other title has. */
function distinctLines(titles: readonly string[]): ReadonlyMap<string, string> {
  const lines = new Map(titles.map((title) => [title, bareSubject(title)]));
  for (const longer of [subjectWithVerb, tidied]) {
    const all = [...lines.values()].map((line) => line.toLowerCase());
    for (const [title, line] of lines) {
      if (all.indexOf(line.toLowerCase()) !== all.lastIndexOf(line.toLowerCase())) lines.set(title, longer(title));
    }
  }
  return lines;
}

const linesOf = new WeakMap<AgendaPart["items"], ReadonlyMap<string, string>>();

/** Return a title's subject, with as much of its opening as tells it from the other items of the agenda. */
export function itemSubject(title: string, agenda: Pick<AgendaPart, "items"> | undefined): string {
  if (agenda === undefined) return bareSubject(title);
  const lines = linesOf.get(agenda.items) ?? distinctLines(Object.values(agenda.items).map((item) => item.title));
  linesOf.set(agenda.items, lines);
  return lines.get(title) ?? bareSubject(title);
}
