/** The vote in the middle of the desk, from the ready roll to the declared result. */

import type { ComponentChildren, JSX } from "preact";
import { absentFrom, issuedIn, voteClock } from "../../hub/client/figures.ts";
import { moment, of } from "../../hub/client/format.ts";
import { CombTally } from "../../hub/client/parts/CombTally.tsx";
import { DrumClock } from "../../hub/client/parts/DrumClock.tsx";
import { Key } from "../../hub/client/parts/Key.tsx";
import { DeclaredResult, LiveCounts } from "../../hub/client/parts/ResultCounts.tsx";
import { NoVerdict } from "../../hub/client/parts/Verdict.tsx";
import type { VotePart } from "../../hub/client/protocol.ts";
import { standingNotes } from "../../hub/client/results.ts";
import { ballotWords } from "../../hub/client/scenes/box-facts.ts";
import { cited } from "../../hub/client/why.ts";
import { sayBallot } from "../../hub/client/sheet-words.ts";
import { unreachedNote } from "../../hub/client/unreached.ts";
import { withOwnTexts } from "../../hub/client/vote-texts.ts";
import { counterAt } from "./counter.ts";
import { InlineHandsForm } from "./CountForms.tsx";
import { CountStage } from "./CountStage.tsx";
import { Drafts } from "./Drafts.tsx";
import type { Desk } from "./desk.ts";
import { itemOf } from "../../hub/client/series.ts";
import { matterOf } from "../../hub/client/matter.ts";
import { type Facts, delegatesOf, isHere, nameOf, numberOf } from "./facts.ts";
import { countsInline } from "./hands.ts";
import { Interrupted } from "./Interrupted.tsx";
import { connectionWarning } from "./lists.ts";
import { fillsMiddle, takesFigures, whoSees } from "./middle.ts";
import { OwnBallot } from "./OwnBallot.tsx";
import { isHeld } from "./loss.ts";
import { QuorumLost } from "./QuorumLost.tsx";
import { SheetEntries, SheetFigures, SheetList, SheetTerm } from "./SheetStage.tsx";
import { Head } from "./Stage.tsx";
import { attemptOf, countsOf } from "./tally.ts";
import { TextWarnings } from "./TextWarnings.tsx";
import { byPeople } from "./voting-act.ts";
import { WaysOn } from "./WaysOn.tsx";
import { offWhileStale } from "./why-not.ts";
import { joined, ruleName, say, told } from "./words.ts";

export function Voting({ desk }: { desk: Desk }): JSX.Element | null {
  const f = desk.facts.value;
  const { vote } = f;
  if (vote === undefined) return null;
  const over = vote.stage === "declared" || vote.stage === "annulled";
  const fills = fillsMiddle(f, desk.phase.value) ? " fills" : "";
  return (
    <section class={`pn stage vote ${vote.stage}${fills}${vote.sheet ? ` has-sheet ${vote.form}` : ""}`} aria-labelledby="now">
      <Head
        number={numberOf(f.agenda, itemOf(vote))} title={vote.title} folded={over}
        kind={kindOf(f, vote)}
      />
      {vote.verifiable && <p class="unreviewed">{say("words.unreviewed")}</p>}
      <TextWarnings f={f} vote={vote} />
      {vote.departed && vote.stage !== "annulled" && <p class="sub why"><b>{say("desk.voters_left", { count: vote.departed })}</b></p>}
      {vote.unreached && vote.stage === "closed" && !vote.sheet && <p class="sub why"><b>{unreachedNote(vote)}</b></p>}
      {counterAt(vote) === undefined && <Drafts desk={desk} vote={vote} />}
      <Body desk={desk} f={f} vote={vote} />
      <OwnBallot desk={desk} vote={vote} />
      {over && <WaysOn desk={desk} vote={vote} />}
    </section>
  );
}

function kindOf(f: Facts, vote: VotePart): string {
  const form = say(`desk.form.${vote.verifiable ? "verifiable" : vote.form}`, { attempt: attemptOf(f.votes, vote) });
  const kind = joined([vote.private ? ["desk.private_short"] : "", matterOf(f, withOwnTexts(vote, f.own)).kind ?? "", form]);
  const at = vote.stage === "declared" ? vote.declared_at : undefined;
  return at === undefined ? kind : `${kind} · ${say("desk.declared_at", { time: moment(at / 1000) })}`;
}

interface VoteProps {
  desk: Desk;
  f: Facts;
  vote: VotePart;
}

function Body(props: VoteProps): JSX.Element {
  const { desk, vote } = props;
  switch (desk.phase.value) {
    case "ready": return <Ready {...props} />;
    case "open": return <Open {...props} />;
    case "interrupted": return isHeld(desk.facts.value, vote.id) ? <p class="interrupted"><b>{say("desk.loss_held")}</b></p> : vote.halt ? <QuorumLost desk={desk} vote={vote} halt={vote.halt} /> : <Interrupted desk={desk} vote={vote} />;
    case "declared": return <Declared {...props} />;
    case "annulled": return <Annulled {...props} />;
    default: return <Closed {...props} />;
  }
}

/** Who is ready for a verifiable vote stands with its advice. */
function Ready(props: VoteProps): JSX.Element {
  const { sheet, verifiable } = props.vote;
  return <>{!verifiable && <Roll {...props} />}<Terms {...props} />{sheet && <SheetList sheet={sheet} />}</>;
}

function Roll({ f, vote }: VoteProps): JSX.Element {
  const here = delegatesOf(f).filter(({ id }) => isHere(f, id));
  const ready = here.filter(({ id }) => vote.ready?.[id] !== undefined).length;
  const counted = !byPeople(vote);
  const figure = counted ? ready : vote.present;
  return (
    <div class="now roll">
      <div>
        <div class="lb">{say(counted ? "words.ready_to_vote" : "desk.entitled")}</div>
        <div class="fg"><b>{figure}</b><b class="of">/{counted ? vote.present : vote.total}</b></div>
      </div>
      <div>
        <CombTally pressed={figure} waiting={vote.present - figure} absent={absentFrom(vote)} />
        <div class="say ends">
          <span>{say(counted ? "desk.ready_count" : "desk.present", { count: figure })}</span>
          <span>{say(counted ? "desk.not_ready_absent" : "desk.roll_absent", { count: vote.present - figure, absent: absentFrom(vote) })}</span>
        </div>
      </div>
    </div>
  );
}

function Term({ label, value, note }: { label: string; value: string; note: string }): JSX.Element {
  return <div><div class="lb">{label}</div><b>{value}</b><div class="lb">{note}</div></div>;
}

/** What the vote will be decided by. */
function Terms({ desk, f, vote }: VoteProps): JSX.Element {
  const quorate = vote.present >= vote.quorum;
  const quorum = quorate ? say("desk.quorum_enough", { needed: vote.quorum }) : say("desk.missing", { missing: vote.quorum - vote.present });
  return (
    <div class="terms">
      {vote.sheet ? <SheetTerm sheet={vote.sheet} /> : <Term label={`${say("desk.passes_when")} (${cited(vote.rule)})`} value={say("desk.for_at_least", { count: of(vote.needed, vote.base) })} note={told(ruleName(vote.rule))} />}
      <Term label={say("desk.quorum_word")} value={say("desk.present", { count: of(vote.present, vote.total) })} note={quorum} />
      {byPeople(vote)
        ? <Term label={say("desk.time")} value={say("desk.no_clock")} note={say("desk.counted_by_people")} />
        : <Term label={say("desk.time")} value={say("desk.seconds", { seconds: vote.seconds })} note={say("desk.closes_by_clock")} />}
      {f.fresh && f.may("AnnulVote") && f.may("PrepareVote") && !vote.sheet && <Key look="plain" onPress={() => desk.run({ open: { is: "prepare", from: vote } })}>{say("desk.change")}</Key>}
    </div>
  );
}

function Open(props: VoteProps): JSX.Element {
  const { desk, vote } = props;
  if (byPeople(vote)) return <Counted {...props}><p class="sub">{say(`desk.counting_${vote.form === "hands" ? "hands" : "paper"}`)}</p></Counted>;
  const live = vote.form === "named" && vote.visibility === "live" && vote.tally !== undefined;
  const warning = connectionWarning(props.f);
  return (
    <div class="now">
      <Clock {...props} />
      <div>
        <div class={live ? "pressed small" : "pressed"}>
          <div class="fg"><b>{vote.pressed}</b><b class="of">/{issuedIn(vote)}</b></div>
          <div class="sub">
            {say(vote.verifiable ? "desk.box.holders_of_ballots" : "desk.delegates_present", { count: issuedIn(vote) })}<br /><b>{say(vote.form === "secret" ? "desk.have_cast" : "desk.have_pressed", { count: vote.pressed })}</b>
          </div>
          {live && <Extend desk={desk} vote={vote} />}
        </div>
        {warning && <p class={props.f.connectionsUnknown ? "connections" : "connections loss"} role="alert">{told(warning)}</p>}
        {live && vote.tally
          ? <LiveCounts counts={countsOf(vote, vote.tally)} needed={vote.needed} />
          : <CombTally pressed={vote.pressed} waiting={issuedIn(vote) - vote.pressed} absent={absentFrom(vote)} />}
        {!live && (
          <div class="say ends">
            <span>{vote.sheet ? sayBallot("ballots.only_number") : <>{say("desk.passes_for")} <b>≥ {of(vote.needed, vote.base)}</b></>}</span>
            <Extend desk={desk} vote={vote} />
          </div>
        )}
      </div>
    </div>
  );
}

/** Without the hub the clock stands as it was last known, and says when that was. */
function Clock({ desk, f, vote }: VoteProps): JSX.Element {
  const heardAt = desk.live.link.value.heardAt ?? f.now;
  const clock = voteClock(vote, f.fresh ? undefined : heardAt);
  const seconds = Math.round((clock?.total ?? 0) / 1000);
  return (
    <DrumClock
      times="vote" size={9.75} figure={2.25} total={seconds * 1000} state={f.fresh ? "running" : "paused"}
      remaining={() => clock?.left(desk.live.now.value) ?? 0}
      note={f.fresh ? say("words.clock_within_seconds", { seconds }) : say("words.clock_as_of", { time: moment(heardAt / 1000) })}
    />
  );
}

const MORE_SECONDS = 15;

function Extend({ desk, vote }: { desk: Desk; vote: VotePart }): JSX.Element | null {
  const f = desk.facts.value;
  if (!f.may("ExtendVote")) return null;
  return (
    <Key icon="plus" {...offWhileStale(desk)} onPress={() => desk.run({ command: { do: "ExtendVote", vote: vote.id, seconds: MORE_SECONDS } })}>
      {say("desk.seconds", { seconds: MORE_SECONDS })}
    </Key>
  );
}

/** What people counted, as far as it is entered. */
function Counted({ desk, f, vote, children }: VoteProps & { children?: ComponentChildren }): JSX.Element {
  const { entry } = vote;
  if (takesFigures(vote)) return <CountStage desk={desk} vote={vote} />;
  if (vote.sheet) return <SheetEntries f={f} vote={vote} sheet={vote.sheet} />;
  if (countsInline(f, vote)) return <InlineHandsForm key={vote.id} desk={desk} vote={vote} />;
  if (entry === undefined) {
    return <div class="quiet"><div class="figure"><div class="lb">{say("desk.entitled")}</div><div class="fg"><b>{vote.present}</b><b class="of">/{vote.total}</b></div></div><div class="about">{children}</div></div>;
  }
  const counts = countsOf(vote, { ...entry, not_voted: vote.present - entry.in_favour - entry.against - entry.abstain - entry.invalid });
  return (
    <div class="closed">
      <LiveCounts counts={counts} needed={vote.needed} />
      <p class="sub">
        {say("desk.entered_by", { name: nameOf(f, entry.entered_by) })}
        {vote.form === "paper" && ` · ${say("desk.paper_counts", { issued: entry.issued, returned: entry.returned, invalid: entry.invalid })}`}
        {entry.confirmed_by && ` · ${say("desk.confirmed_by", { name: nameOf(f, entry.confirmed_by) })}`}
      </p>
      {vote.count && f.fresh && f.may("EnterFigures") && <div class="foot"><Key icon="page" onPress={() => desk.run({ open: { is: "count" } })}>{say("desk.count_anew")}</Key></div>}
    </div>
  );
}

/** Closed and not declared: figures, who else sees them, and no verdict. */
function Closed(props: VoteProps): JSX.Element {
  const { f, vote } = props;
  if (vote.sheet_result) return <SheetFigures vote={vote} />;
  if (byPeople(vote)) return <Counted {...props}><p class="sub">{say("desk.clerk_enters")}</p></Counted>;
  if (vote.tally === undefined) return <div class="quiet"><p class="sub" aria-live="polite">{vote.verifiable ? ballotWords(vote) : say("desk.counting_then")}</p></div>;
  const how = vote.closed_by === "clock" ? say("desk.closed_by_clock") : say("desk.closed_by_hand");
  return (
    <div class="closed">
      <LiveCounts counts={countsOf(vote, vote.tally)} needed={vote.needed} />
      <p class="sub">
        {how}{vote.closed_at !== undefined && ` ${moment(vote.closed_at / 1000)}`} · {say("desk.silent_absent", { silent: countsOf(vote, vote.tally).silent, absent: absentFrom(vote) })} · {told(whoSees(f, vote))}
        {vote.unissued && ` · ${say("desk.box.unissued_count", { count: vote.unissued })}`}
        {f.vote?.box_lost && ` · ${say("desk.box_lost")}`}
      </p>
    </div>
  );
}

function Declared({ vote }: VoteProps): JSX.Element {
  const { result, tally } = vote;
  if (vote.sheet_result) return <SheetFigures vote={vote} />;
  if (result === undefined || tally === undefined) return <div class="quiet"><p class="sub">{say("desk.declared")}</p></div>;
  return <DeclaredResult vote={vote} result={result} counts={countsOf(vote, tally)} />;
}

function Annulled({ f, vote }: VoteProps): JSX.Element {
  const note = vote.annulled_at === undefined ? undefined : say("desk.annulled_at", { time: moment(vote.annulled_at / 1000) });
  return (
    <>
      <NoVerdict outcome="annulled" note={note} />
      <p class="sub why">{say("desk.reason_was", { reason: vote.box_lost ? say("desk.box_not_whole") : vote.reason ?? "" })}</p>
      {standingNotes(f.agenda, vote.standing).map((one) => <p key={one} class="sub why"><b>{one}</b></p>)}
    </>
  );
}
