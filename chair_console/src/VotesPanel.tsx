/** The declared and annulled votes of the session, newest first. */

import type { JSX } from "preact";
import { itemSubject } from "../../hub/client/item-subject.ts";
import { text } from "../../hub/client/catalogue.ts";
import { dated } from "../../hub/client/format.ts";
import { ChoiceMark, Icon } from "../../hub/client/parts/Icon.tsx";
import { Key } from "../../hub/client/parts/Key.tsx";
import type { PastVoteShape } from "../../hub/client/protocol.ts";
import { pastOutcome, repeatReason, replacementNote, stands } from "../../hub/client/results.ts";
import { itemOf } from "../../hub/client/series.ts";
import { kindWord, sayBallot } from "../../hub/client/sheet-words.ts";
import { plainVerdict } from "../../hub/client/verdict.ts";
import { textNames, textNamesOfItem } from "../../hub/client/vote-texts.ts";
import { explainOutcome } from "../../hub/client/why-outcome.ts";
import { annulmentAloud } from "./aloud.ts";
import { type Doing, annul } from "./asking.ts";
import type { Desk } from "./desk.ts";
import { type Facts, inGroup, numberOf } from "./facts.ts";
import { mayPrepare } from "./other-acts.ts";
import { mayPrint } from "./printing.ts";
import { Side } from "./Side.tsx";
import { say } from "./words.ts";

export function VotesPanel({ desk }: { desk: Desk }): JSX.Element {
  const { votes } = desk.facts.value;
  const list = [...(votes?.order ?? [])].reverse().flatMap((id) => votes?.votes[id] ?? []);
  const latest = Math.max(...list.map(({ at }) => at));
  return (
    <Side desk={desk} title={say("desk.past_votes")} note={String(list.length)} foot={mayPrint(desk.facts.value) && <Key icon="print" onPress={() => desk.show("print")}>{say("desk.print")}</Key>}>
      <ol class="rows" tabIndex={0}>
        {list.map((vote) => <VoteRow key={vote.id} desk={desk} vote={vote} latest={vote.at === latest} />)}
        {list.length === 0 && <li class="empty">{say("desk.no_votes")}</li>}
      </ol>
    </Side>
  );
}

/** How many were elected, or of how many persons it was. */
function sheetCount({ sheet, sheet_result: result }: PastVoteShape): string {
  const lines = result?.lines ?? [];
  if (sheet?.kind !== "election") return sayBallot("ballots.persons", { count: lines.length });
  return sayBallot("ballots.elected_count", { count: lines.filter(({ outcome }) => outcome === "elected").length });
}

function outcomeOf(vote: PastVoteShape): string {
  const outcome = pastOutcome(vote);
  if (outcome === "adopted" || outcome === "rejected") return plainVerdict(vote, outcome === "adopted");
  if (outcome !== "unseen") return say(`desk.${outcome}`);
  return vote.sheet ? kindWord(vote.sheet) : say("desk.declared");
}

function Mark({ vote }: { vote: PastVoteShape }): JSX.Element {
  if (!stands(vote)) return <Icon name="close" />;
  return vote.result ? <ChoiceMark choice={vote.result.passed ? "for" : "against"} filled small /> : <Icon name="people" />;
}

/** An election goes on by its next round, and an adopted programme by a proposed change. */
function isRepeatable(vote: PastVoteShape): boolean {
  return stands(vote) && vote.sheet?.kind !== "election" && !(vote.about?.kind === "agenda" && vote.result?.passed === true);
}

function Corrections({ desk, vote }: { desk: Desk; vote: PastVoteShape }): JSX.Element | null {
  const f = desk.facts.value;
  if (!f.fresh || inGroup(f) || vote.stage !== "declared") return null;
  const key = (name: string, does: Doing): JSX.Element => <Key look="plain" class="asks" label={`${name}: ${vote.title}`} onPress={() => desk.run(does)}>{name}</Key>;
  return (
    <>
      {f.may("RepeatVote") && mayPrepare(f) && isRepeatable(vote) && key(say("desk.repeat_vote"), { command: { do: "RepeatVote", vote: vote.id } })}
      {f.may("AnnulVote") && key(say("desk.annul_short"), annul(vote, f.session?.stage === "closed"))}
    </>
  );
}

/** Each draft of a common list has a version of its own. */
function versions(f: Facts, { about, texts = [] }: PastVoteShape): string {
  if (about?.kind !== "consent") return textNames(texts);
  return [...new Set(texts.map(({ item }) => item))].flatMap((item) => {
    const [number, names] = [numberOf(f.agenda, item), textNamesOfItem(texts, item)];
    return number !== undefined && names ? `${say("words.item", { number })}: ${names}` : [];
  }).join("; ");
}

function VoteRow({ desk, vote, latest }: { desk: Desk; vote: PastVoteShape; latest: boolean }): JSX.Element {
  const f = desk.facts.value;
  const { result, tally } = vote;
  const why = stands(vote) && explainOutcome(vote);
  const number = numberOf(f.agenda, itemOf(vote));
  const announcement = latest && annulmentAloud(f, vote);
  const note = [versions(f, vote), replacementNote(vote), repeatReason(vote)].filter(Boolean).join(". ");
  const counts = vote.sheet_result ? ` · ${sheetCount(vote)}` : result && tally ? ` ${tally.in_favour}/${result.base}` : "";
  return (
    <li class="notice">
      <span class="ld"><Mark vote={vote} /></span>
      <div>
        <div class="nm">{outcomeOf(vote)}{counts}</div>
        <div class="mt">{number !== undefined && `${say("words.item", { number })} · `}{dated(vote.at / 1000)}{vote.reason ? ` · ${vote.reason}` : ""}</div>
        <p title={vote.title}>{itemSubject(vote.title, f.agenda)}</p>
        {note && <p>{note}</p>}
        {announcement && <p><b>{say("desk.aloud")}:</b> <span class="serif">{announcement}</span></p>}
        {why && <Key look="plain" class="asks" label={say("desk.why_of", { title: vote.title })} onPress={() => desk.tellWhy(why)}>{text("words.why")}</Key>}
        <Corrections desk={desk} vote={vote} />
      </div>
      <span class="tl">
        {f.fresh && stands(vote) && vote.status === undefined && f.may("ShowScene") && (
          <Key look="bare" icon="screen" label={say("desk.show_result")} onPress={() => desk.run({ command: { do: "ShowScene", kind: "result", vote: vote.id } })} />
        )}
      </span>
    </li>
  );
}
