/** A declared result in the words the chair reads to the hall. Pure. */

import { adoptedIn, amendedNote, withPublicAmendments } from "../../hub/client/adopted-amendments.ts";
import { dated, percent } from "../../hub/client/format.ts";
import { matterOf } from "../../hub/client/matter.ts";
import type { PastVoteShape, TallyShape, VotePart } from "../../hub/client/protocol.ts";
import { standingNotes } from "../../hub/client/results.ts";
import { boxOf, objectionWords } from "../../hub/client/scenes/box-facts.ts";
import { aboutOf } from "../../hub/client/series.ts";
import { language } from "../../hub/client/theme.ts";
import { unreachedNote } from "../../hub/client/unreached.ts";
import { differenceWords, versionsOf } from "../../hub/client/versions.ts";
import { textNames, textNamesOfItem } from "../../hub/client/vote-texts.ts";
import { type Aloud, sheetAloud, uncapped, withHonorific } from "./aloud-sheet.ts";
import { type Shown, itemOf } from "./facts.ts";
import { ruleName, say, told } from "./words.ts";

const LEVELS = { "tỉnh": "province", "thành phố": "city", "tp": "city", "xã": "commune", "phường": "ward", "đặc khu": "zone" } as const;
const LEVEL = /(?:nhân dân|hđnd)\s+(tỉnh|thành phố|tp|xã|phường|đặc khu)(?!\p{L})/u;

/** "Hội đồng nhân dân xã": a council calls itself by its level. */
export function councilOf(f: Shown): string {
  if (f.session?.host) return f.session.host.bodies?.map(({ name }) => name).join(", ") || say("desk.aloud_council.any");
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
  const annulment = annulmentAloud(f, vote);
  if (annulment !== undefined) return { opening: annulment, list: [], closing: [] };
  const said = resultAloud(f, vote);
  const without = vote.unissued ? [say("desk.box.unissued_count", { count: vote.unissued })] : [];
  const remarks = [...without, unreachedNote(vote), ...objectionWords(boxOf(f.box, vote), f.people)].filter(Boolean).map((one) => `${one}.`);
  return said && { ...said, closing: [...said.closing, ...replacements(f, vote), ...remarks] };
}

/** Undefined unless a declared result was annulled. */
export function annulmentAloud(f: Shown, vote: VotePart | PastVoteShape): string | undefined {
  if (vote.stage !== "annulled" || vote.declared_at === undefined) return undefined;
  const values = { title: unstopped(vote.title), time: dated(vote.declared_at / 1000), reason: unstopped(vote.reason ?? "") };
  return [say("desk.aloud_annulled", values), ...standingNotes(f.agenda, vote.standing)].join(" ");
}

function replacements(f: Shown, vote: VotePart): string[] {
  return (vote.replaces ?? []).flatMap((id) => f.votes?.votes[id] ?? []).map(({ at, status }) =>
    say(status === "partly_replaced" ? "desk.aloud_replaces_part" : "desk.aloud_replaces", { time: dated(at / 1000) }));
}

function withVersion(title: string, version: string): string {
  return version ? `${bareTitle(title)} (${version.toLowerCase()})` : bareTitle(title);
}

function resultAloud(f: Shown, vote: VotePart): Aloud | undefined {
  const { result, tally, sheet, sheet_result: counted } = vote;
  const council = councilOf(f);
  if (vote.stage !== "declared") return undefined;
  if (sheet && counted) return sheetAloud(council, sheet, counted, f.people);
  if (result === undefined || tally === undefined) return undefined;
  const { kind, what, list = [] } = decided(f, vote);
  const verdict = say(`desk.aloud_${result.passed ? "yes" : "no"}.${kind}`, { council, what });
  const { entry } = vote;
  const papers = vote.form === "paper" && entry ? `${say("desk.aloud_returned", { issued: entry.issued, returned: entry.returned, invalid: entry.invalid })} ` : "";
  return { opening: `${papers}${figures(council, vote, tally, result.passed)} ${verdict}${list.length > 0 ? ":" : "."}`, list, closing: [] };
}

/** The share is of whatever the rule counts on; a rule is named unless it is the usual one and was met. */
function figures(council: string, vote: VotePart, tally: TallyShape, passed: boolean): string {
  const { id } = vote.rule;
  const base = vote.rule.base === "returned" ? "total" : vote.rule.base; // only confidence sheets count ballots
  const share = percent(tally.in_favour, { total: vote.total, present: vote.present, remaining: vote.base }[base], language.value);
  const counted = say(`desk.aloud_of.${base}`, { count: tally.in_favour, share, council });
  const usual = id === "majority_of_total" && base === "total" && vote.needed === Math.floor(vote.base / 2) + 1;
  if (usual) return passed ? `${counted}.` : say("desk.aloud_under_half", { counted });
  return say(passed ? "desk.aloud_rule_met" : "desk.aloud_rule_missed", { counted, rule: uncapped(told(ruleName(vote.rule))), needed: vote.needed });
}

interface Decided { readonly kind: "draft" | "drafts" | "motion" | "deed"; readonly what: string; readonly list?: readonly string[] }

function decided(f: Shown, vote: VotePart): Decided {
  const about = aboutOf(f.proceedings, vote.about);
  const amended = (names: string, item?: string): string =>
    [names, amendedNote(adoptedIn(f.proceedings, withPublicAmendments(vote), item))].filter(Boolean).join(", ");
  const version = amended(textNames(vote.texts));
  const draft = withVersion(itemOf(f, vote.item)?.title ?? vote.title, version);
  const title = unstopped(vote.title);
  if (about === undefined && /^(?:miễn|bãi) nhiệm/iu.test(title)) return { kind: "deed", what: uncapped(title) };
  switch (about?.is) {
    case "consent": return together(about.drafts.map((one) => withVersion(one.title, amended(textNamesOfItem(vote.texts, one.item), one.item ?? ""))));
    case "issue": return { kind: "motion", what: say("desk.aloud_issue", { title, draft }) };
    case "amendment": return { kind: "motion", what: say("desk.aloud_amendment", { title, draft }) };
    case "agenda": return programme(f, vote);
    default: return vote.about?.kind === "procedure" ? { ...motion(vote), list: matterOf(f, vote, (one) => withHonorific(one, f.people)).lines.map(({ lead, text }) => `${lead}: ${text}`) } : { kind: "draft", what: withVersion(vote.title, version) };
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
