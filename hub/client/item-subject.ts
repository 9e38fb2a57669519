/** Shorten an agenda item's title to its subject, for lists in which many titles begin alike. */

const ADOPTING = /^(?:(?:thảo luận|xem xét|biểu quyết|quyết định)(?:,| và)? )*(?:thông qua )?/iu;
const RESOLUTION =
  /^(?:dự thảo )?nghị quyết(?: của (?:hđnd|hội đồng nhân dân)(?: (?:tỉnh|thành phố|xã|phường|đặc khu))?)?:? /iu;
const LINKING = /^(?:về việc |về |v\/v )?(?:quy định (?:về |(?!chi tiết|một số|tạm thời))|thông qua )?/iu;
/** After these words "Nghị quyết" is part of the subject: "Nghị quyết kỳ họp thứ 3". */
const NAMED = /^(?:và|số|kỳ họp|chung|chuyên đề|\p{N}|\p{P})(?!\p{L})/iu;

function capitalised(words: string): string {
  return words.charAt(0).toLocaleUpperCase("vi") + words.slice(1);
}

/** Return what follows the opening formula of a resolution's title, or undefined for another title. */
function afterFormula(title: string): string | undefined {
  const rest = title.normalize("NFC").replace(/\s+/gu, " ").trim().replace(ADOPTING, "");
  return RESOLUTION.test(rest) ? rest.replace(RESOLUTION, "") : undefined;
}

/** Whether a title is that of a resolution, or of its adoption. */
export function namesResolution(title: string): boolean {
  return afterFormula(title) !== undefined;
}

/** "Thông qua dự thảo Nghị quyết quy định bảng giá đất" gives "Bảng giá đất". Other titles stay whole. */
export function itemSubject(title: string): string {
  const rest = afterFormula(title);
  const isProperName =
    rest !== undefined &&
    rest !== rest.toUpperCase() &&
    /^\p{Lu}/u.test(rest) &&
    /hđnd|nhân dân/iu.test(title.slice(0, -rest.length));
  if (rest === undefined || NAMED.test(rest) || isProperName) return title;
  return capitalised(rest.replace(LINKING, "")) || title;
}
