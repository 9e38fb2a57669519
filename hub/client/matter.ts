/** What a vote is about beside its title, in the same words on every screen. */

import { adoptedIn, amendedNote, amendmentLine } from "./adopted-amendments.ts";
import { text } from "./catalogue.ts";
import { numberOf } from "./figures.ts";
import { itemSubject } from "./item-subject.ts";
import type { AgendaDifferenceShape, CandidateShape, ElectionShape, Parts, PastVoteShape, SheetShape, VotePart } from "./protocol.ts";
import { replacementNote } from "./results.ts";
import { aboutWords } from "./series-words.ts";
import { type About, aboutOf } from "./series.ts";
import { differenceWords } from "./versions.ts";
import { textNames, textNamesOfItem } from "./vote-texts.ts";

/** The parts it is read from: the desk's facts and the wall's picture both have them. */
export type Known = { readonly [N in "session" | "agenda" | "proceedings" | "versions" | "elections"]?: Parts[N] | undefined };

export interface MatterLine {
  /** "Mục 48", "Thêm mục 12", a post; may be empty. */
  readonly lead: string;
  readonly text: string;
}

export interface Matter {
  /** A few words above the title: "Biểu quyết chung 4 dự thảo", "Vòng 2, bầu 1 người". */
  readonly kind: string | undefined;
  /** Below the title, each whole: drafts, changes of the programme, candidates by post, the wording of amendments. */
  readonly lines: readonly MatterLine[];
}

/** In letters. */
const LONGEST_SUBJECT = 60;

type Asked = VotePart | PastVoteShape;
type Naming = (candidate: CandidateShape) => string;

/** A title of more than so many letters ends after its last whole word among them. */
export function shortened(title: string, letters: number): string {
  return title.length <= letters ? title : `${title.slice(0, letters).replace(/ \S*$/u, "")}…`;
}

export function matterOf(known: Known, vote: Asked, nameOf: Naming = ({ name }) => name): Matter {
  const matter = subjectOf(known, vote, nameOf);
  return { ...matter, kind: [matter.kind, replacementNote(vote)].filter(Boolean).join(" · ") || undefined };
}

/** Name the draft of which a vote decides only a part: "Mục 5 (Bảng giá đất)". */
export function draftOfPart({ agenda }: Known, { kind, item }: Asked): string | undefined {
  const [number, title] = [numberOf(agenda, item), agenda?.items[item ?? ""]?.title];
  if ((kind !== "amendment" && kind !== "issue") || number === undefined || title === undefined) return undefined;
  return `${text("words.item", { number })} (${shortened(itemSubject(title, agenda), LONGEST_SUBJECT)})`;
}

function subjectOf(known: Known, vote: Asked, nameOf: Naming): Matter {
  if (vote.sheet) return { kind: roundOf(vote.sheet), lines: [] };
  if (vote.about?.kind === "procedure" && vote.about.part === "candidates") {
    const election = known.elections?.elections[vote.about.of ?? ""];
    return { kind: text("words.about_candidates"), lines: election ? candidates(election, vote, nameOf) : [] };
  }
  const about = aboutOf(known.proceedings, vote.about);
  const kind = about && aboutWords(about);
  const adopted = adoptedIn(known.proceedings, vote);
  const head = [kind && !vote.title.includes(kind) && kind, about?.is !== "consent" && textNames(vote.texts), amendedNote(adopted)];
  return { kind: head.filter(Boolean).join(" · ") || undefined, lines: linesOf(known, about, vote) };
}

/** Posts that are in different rounds say so each by itself. */
function roundOf({ parts = [] }: SheetShape): string | undefined {
  const round = parts[0]?.round;
  if (round === undefined || parts.some((part) => part.round !== round)) return undefined;
  return text("words.about_round", { round, seats: parts.reduce((sum, { seats }) => sum + seats, 0) });
}

/** A list goes on changing unless this vote closed it: of another past vote only the posts are certain. */
function candidates(election: ElectionShape, vote: Asked, nameOf: Naming): readonly MatterLine[] {
  if ("at" in vote && election.closed_by !== vote.id) return election.posts.map(({ name }) => ({ lead: "", text: name }));
  const standing = election.order.flatMap((id) => election.candidates[id] ?? []).filter(({ withdrawn }) => withdrawn === undefined);
  return election.posts.map(({ id, name, seats }) => ({
    lead: text("words.about_post", { post: name, seats }),
    text: standing.filter(({ post }) => post === id).map((one) => nameOf(one)).join(", ") || text("words.about_nobody"),
  }));
}

function linesOf(known: Known, about: About | undefined, vote: Asked): readonly MatterLine[] {
  switch (about?.is) {
    case "agenda": return changes(known, vote);
    case "amendment":
      return vote.title.includes(about.amendment.text) ? [] : [{ lead: about.amendment.place ?? "", text: about.amendment.text }];
    case "consent": {
      const ofItem = (item: string | undefined, line: MatterLine): MatterLine => {
        const number = numberOf(known.agenda, item);
        return { ...line, lead: [number !== undefined && text("words.item", { number }), line.lead].filter(Boolean).join(" · ") };
      };
      // The drafts come first: the wall may not get through all its pages in a short vote.
      return [
        ...about.drafts.map(({ item, title }) => ofItem(item, { lead: textNamesOfItem(vote.texts, item), text: title })),
        ...adoptedIn(known.proceedings, vote).map((amendment) => ofItem(amendment.item, amendmentLine(amendment))),
      ];
    }
    default: return adoptedIn(known.proceedings, vote).map(amendmentLine);
  }
}

/** What is proposed, or once adopted what was changed; of a proposal that fell only its reason is still told. */
function changes({ versions, session }: Known, vote: Asked): readonly MatterLine[] {
  const line = (one: AgendaDifferenceShape): MatterLine => (
    { lead: differenceWords(one, (id) => session?.sittings[id]?.title ?? id), text: one.title }
  );
  const adopted = Object.values(versions?.versions ?? {}).find((version) => version.vote === vote.id);
  if (vote.about?.of === undefined) return ((adopted || "at" in vote ? adopted?.unvoted : versions?.since) ?? []).map(line);
  const proposal = versions?.proposals[vote.about.of];
  const reason = proposal && !vote.title.includes(proposal.reason) ? [{ lead: "", text: proposal.reason }] : [];
  return (adopted?.voted ?? proposal?.changes)?.map(line) ?? reason;
}
