/** Every figure that stands on two screens is worked out here: an item's number, a vote's counts, what a clock has left. */

import { type Language, percent } from "./format.ts";
import { type Counts, unreachedIn } from "./parts/bars.ts";
import type { DrumState } from "./parts/drum.ts";
import type { AgendaPart, AttendancePart, SpeechShape, TallyShape, VotePart } from "./protocol.ts";

const MS = 1000;

/** The place of an item in the programme, from 1; a dropped item keeps its number, so that the others keep theirs. */
export function numberOf(agenda: AgendaPart | undefined, id: string | undefined): number | undefined {
  const place = agenda === undefined || id === undefined ? -1 : agenda.order.indexOf(id);
  return place < 0 ? undefined : place + 1;
}

/** Whoever gave an invalid ballot was present, and belongs to the base of every share. */
export function countsOf({ absent, shut_out: shutOut, unissued = 0, unreached, form = "named" }: Pick<VotePart, "absent"> & Partial<VotePart>, tally: TallyShape): Counts {
  return {
    for: tally.in_favour, against: tally.against, abstain: tally.abstain, silent: tally.not_voted - unissued - unreachedIn({ unreached }), absent,
    ...(unreached ? { unreached } : {}),
    ...(unissued ? { unissued } : {}),
    ...(tally.invalid ? { invalid: tally.invalid } : {}),
    ...(shutOut ? { shutOut } : {}),
    ...(form === "named" ? {} : { form }),
  };
}

/** How many can vote: in a verifiable vote, a tablet that was not ready got no ballot. */
export function issuedIn(vote: VotePart): number {
  return vote.present - (vote.unissued ?? 0);
}

/** The hub counts whom a closed sitting shuts out among those who can't vote; they are not absent. */
export function absentFrom(vote: VotePart): number {
  return vote.absent - (vote.shut_out ?? 0);
}

/** Who is present at a vote: its roll, but while it is halted whoever is there now. The public is told only how many are missing. */
export function presenceAt(vote: VotePart, now: AttendancePart | undefined): { present: number; total: number; absent: number } {
  const short = vote.halt?.missing ? vote.quorum - vote.halt.missing : vote.present;
  const { present, total } = (vote.halt && now) ?? { present: short, total: vote.total };
  return { present, total, absent: Math.max(0, total - present - (vote.shut_out ?? 0)) };
}

/** The counts of a vote, where these eyes may see them. */
export function countsSeen(vote: VotePart): Counts | undefined {
  return vote.tally && countsOf(vote, vote.tally);
}

/** A share the hub has reckoned, in hundredths of a per cent: `71,76 %`. */
export function share(hundredths: number, language: Language): string {
  return percent(hundredths, 10_000, language);
}

/** Milliseconds a speech has left at `now` (µs), negative when over its time. */
export function speechLeft(speech: SpeechShape, now: number): number {
  return (speech.ends_at === undefined ? (speech.left ?? 0) : speech.ends_at - now) / MS;
}

/** None of the time is used and the clock stands, as while a speaker at home opens the microphone. */
export function isUnbegun(speech: SpeechShape): boolean {
  return speech.ends_at === undefined && (speech.left ?? 0) >= speech.allowed;
}

/** The word under a speaker's clock that stands. */
export function stillWord(speech: SpeechShape): "words.clock_not_begun" | "words.clock_paused" {
  return isUnbegun(speech) ? "words.clock_not_begun" : "words.clock_paused";
}

/** In milliseconds; `now` is the hub's time (µs). */
export interface VoteClock {
  readonly state: DrumState;
  readonly total: number;
  readonly left: (now: number) => number;
}

/**
 * The clock of an open vote; none where people count by hand or the vote is closed. It stands while the vote is
 * interrupted, and from `stoppedAt` (µs) on, when this screen last knew that ballots were taken.
 */
export function voteClock(vote: VotePart, stoppedAt?: number): VoteClock | undefined {
  const { closes_at: closes, opened_at: opened = 0, seconds } = vote;
  if (vote.stage !== "open" || seconds === 0) return undefined;
  const given = seconds * MS;
  if (vote.interrupted_at !== undefined) {
    const left = vote.halt ? vote.halt.seconds * MS : (vote.left ?? 0) / MS;
    return { state: "paused", total: Math.max(given, left), left: () => left };
  }
  if (closes === undefined) return undefined;
  const total = Math.max(given, (closes - (vote.continued_at ?? opened)) / MS);
  return { state: stoppedAt === undefined ? "running" : "paused", total, left: (now) => Math.min(total, (closes - (stoppedAt ?? now)) / MS) };
}
