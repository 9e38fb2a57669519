/** A declared result in the words the chair reads to the hall. Pure. */

import { percent } from "../../hub/client/format.ts";
import { matterOf } from "../../hub/client/matter.ts";
import { bars } from "../../hub/client/parts/bars.ts";
import type { TallyShape, VotePart } from "../../hub/client/protocol.ts";
import { boxOf, objectionWords } from "../../hub/client/scenes/box-facts.ts";
import { aboutOf } from "../../hub/client/series.ts";
import { language } from "../../hub/client/theme.ts";
import { differenceWords, versionsOf } from "../../hub/client/versions.ts";
import { type Aloud, sheetAloud, uncapped } from "./aloud-sheet.ts";
import { type Shown, itemOf } from "./facts.ts";
import { countsOf } from "./tally.ts";
import { ruleName, say, told } from "./words.ts";

const LEVELS = { "tỉnh": "province", "thành phố": "city", "tp": "city", "xã": "commune", "phường": "ward", "đặc khu": "zone" } as const;
const LEVEL = /(?:nhân dân|hđnd)\s+(tỉnh|thành phố|tp|xã|phường|đặc khu)(?!\p{L})/u;

/** "Hội đồng nhân dân xã": a council calls itself by its level. */
export function councilOf(f: Shown): string {
  const level = LEVEL.exec((f.session?.council ?? "").normalize().toLowerCase())?.[1] as keyof typeof LEVELS | undefined;
  return say(`desk.aloud_council.${level === undefined ? "any" : LEVELS[level]}`);
}

const ASKING = /^(?:biểu quyết\s+(?:về\s+)?)?(?:(?:xem xét,?\s+(?:và\s+)?)?thông qua\s+)?(?:toàn (?:văn|bộ)\s+)?(?:dự thảo\s+)?/iu;
const unstopped = (words: string): string => words.replace(/[\s.;?]+$/u, "");

/** What a title is about, without the words that ask for a vote on it. */
export function bareTitle(title: string): string {
  return unstopped(title.normalize().replace(ASKING, "")) || title;
}

export function aloud(f: Shown, vote: VotePart): Aloud | undefined {
  const said = resultAloud(f, vote);
  const without = vote.unissued ? [say("desk.box.unissued_count", { count: vote.unissued })] : [];
  const remarks = [...without, ...objectionWords(boxOf(f.box, vote), f.people)].map((one) => `${one}.`);
  return said && { ...said, closing: [...said.closing, ...remarks] };
}

function resultAloud(f: Shown, vote: VotePart): Aloud | undefined {
  const { result, tally, sheet, sheet_result: counted } = vote;
  const council = councilOf(f);
  if (vote.stage !== "declared") return undefined;
  if (sheet && counted) return sheetAloud(council, sheet, counted);
  if (result === undefined || tally === undefined) return undefined;
  const { kind, what, list = [] } = decided(f, vote);
  const verdict = say(`desk.aloud_${result.passed ? "yes" : "no"}.${kind}`, { council, what });
  const { entry } = vote;
  const papers = vote.form === "paper" && entry ? `${say("desk.aloud_returned", { issued: entry.issued, returned: entry.returned, invalid: entry.invalid })} ` : "";
  return { opening: `${papers}${figures(council, vote, tally, result.passed)} ${verdict}${list.length > 0 ? ":" : "."}`, list, closing: [] };
}

/** The share is of whatever the rule counts on; a rule is named unless it is the usual one and was met. */
function figures(council: string, vote: VotePart, tally: TallyShape, passed: boolean): string {
  const { base, id } = vote.rule;
  const [bar] = bars(countsOf(vote, tally), language.value);
  const share = { total: bar?.ofAll, present: bar?.ofPresent, remaining: percent(tally.in_favour, vote.base, language.value) }[base] ?? "";
  const counted = say(`desk.aloud_of.${base}`, { count: tally.in_favour, share, council });
  const usual = id === "majority_of_total" && base === "total" && vote.needed === Math.floor(vote.base / 2) + 1;
  if (usual) return passed ? `${counted}.` : say("desk.aloud_under_half", { counted });
  return say(passed ? "desk.aloud_rule_met" : "desk.aloud_rule_missed", { counted, rule: uncapped(told(ruleName(vote.rule))), needed: vote.needed });
}

interface Decided { readonly kind: "draft" | "drafts" | "motion" | "deed"; readonly what: string; readonly list?: readonly string[] }

function decided(f: Shown, vote: VotePart): Decided {
  const about = aboutOf(f.proceedings, vote.about);
  const draft = bareTitle(itemOf(f, vote.item)?.title ?? vote.title);
  const title = unstopped(vote.title);
  if (about === undefined && /^(?:miễn|bãi) nhiệm/iu.test(title)) return { kind: "deed", what: uncapped(title) };
  switch (about?.is) {
    case "consent": return together(about.drafts.map((one) => bareTitle(one.title)));
    case "issue": return { kind: "motion", what: say("desk.aloud_issue", { title, draft }) };
    case "amendment": return { kind: "motion", what: say("desk.aloud_amendment", { title, draft }) };
    case "agenda": return programme(f, vote);
    default: return vote.about?.kind === "procedure" ? { ...motion(vote), list: matterOf(f, vote).lines.map(({ lead, text }) => `${lead}: ${text}`) } : { kind: "draft", what: bareTitle(vote.title) };
  }
}

function motion(vote: VotePart): Decided {
  return { kind: "motion", what: uncapped(unstopped(vote.title).replace(/^biểu quyết\s+/iu, "")) };
}

function together(list: readonly string[]): Decided {
  if (list.length === 1) return { kind: "draft", what: list.join("") };
  const resolutions = list.every((title) => /^nghị quyết/iu.test(title));
  return { kind: "drafts", what: say(resolutions ? "desk.aloud_resolutions" : "desk.aloud_matters", { count: list.length }), list };
}

function programme(f: Shown, vote: VotePart): Decided {
  const proposal = vote.about?.of;
  if (proposal === undefined) return { kind: "motion", what: say("desk.aloud_programme") };
  const changes = versionsOf(f.versions).find((one) => one.vote === vote.id)?.voted ?? f.versions?.proposals[proposal]?.changes ?? [];
  if (changes.length === 0) return motion(vote);
  const list = changes.map((one) => `${differenceWords(one, (id) => f.session?.sittings[id]?.title ?? id)}: ${unstopped(one.title)}`);
  return { kind: "motion", what: say("desk.aloud_programme_change"), list };
}
