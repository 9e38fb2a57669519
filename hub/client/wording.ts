/** Rewords the council's texts for a body's meeting. Names and titles are filled in afterwards, so they never change. */

import en from "../catalogue/en/hosted.json" with { type: "json" };
import vi from "../catalogue/vi/hosted.json" with { type: "json" };
import type { Rewording } from "./catalogue.ts";
import type { Host } from "./protocol.ts";

type Texts = Readonly<Record<string, string>>;

const OWN_TEXTS: Readonly<Record<"vi" | "en", Texts>> = { vi, en };
/** These quote the law, or really mean the council. */
const VERBATIM = /citation|ground|^rules\.|only_for_|amendment_body|own_pages/u;

/** A longer term stands before a shorter one that it starts with. */
function terms(meeting: string): Readonly<Record<"vi" | "en", Texts>> {
  return {
    vi: {
      "tổ đại biểu": "tổ đại biểu",
      "số đại biểu rồi": "số đại biểu rồi",
      "đại biểu hội đồng nhân dân": "thành viên",
      "đại biểu": "thành viên",
      "đoàn chủ tọa": "chủ trì",
      "chủ tọa": "chủ trì",
      "hội trường": "phòng họp",
      "khai mạc": "bắt đầu",
      "bế mạc": "kết thúc",
      "kỳ họp": meeting,
      "phiên họp": meeting,
      "hội đồng nhân dân": meeting,
      hđnd: meeting,
    },
    en: {
      "delegate group": "delegate group",
      delegate: "member",
      presidium: "chair",
      hall: "room",
      session: "meeting",
      sitting: "meeting",
      "people's council": "meeting",
      council: "meeting",
    },
  };
}

function replacer(replacements: Texts): (pattern: string) => string {
  const term = new RegExp(`(^|[^\\p{L}{_])(${Object.keys(replacements).join("|")})(?=s?(?![\\p{L}_]))`, "giu");
  return (pattern) =>
    pattern.replace(term, (_, before: string, found: string, at: number) => {
      const word = replacements[found.toLowerCase()] ?? found;
      const startsSentence = /(?:^|[.?] )$/u.test(pattern.slice(0, at) + before) && found !== found.toLowerCase();
      return before + (startsSentence ? word.charAt(0).toUpperCase() + word.slice(1) : word);
    });
}

export function rewordingFor(host: Host): Rewording {
  const formal = host.bodies?.[0]?.kind === "standing" && !host.instant;
  const words = terms(formal ? "phiên họp" : "cuộc họp");
  const replace = { vi: replacer(words.vi), en: replacer(words.en) };
  return (language, key, pattern) =>
    VERBATIM.test(key) ? pattern : replace[language](OWN_TEXTS[language][`hosted.${key}`] ?? pattern);
}
