/** A verifiable vote covers everything: marked as always, confirmed with its tracker in sight, and then only that tracker. */

import type { JSX } from "preact";
import { type Pressed, isPlain } from "../../../hub/client/ballot.ts";
import { grouped } from "../../../hub/client/box/codes.ts";
import { text } from "../../../hub/client/catalogue.ts";
import { DeskEdge } from "../../../hub/client/parts/DeskEdge.tsx";
import { GoldKey } from "../../../hub/client/parts/GoldKey.tsx";
import { Key } from "../../../hub/client/parts/Key.tsx";
import type { VotePart } from "../../../hub/client/protocol.ts";
import { sayBallot } from "../../../hub/client/sheet-words.ts";
import { CallSecretary } from "../Header.tsx";
import { validityOf } from "../marking.ts";
import { MarkingEdge, SheetFrame } from "../SheetCover.tsx";
import { SheetLines } from "../SheetLines.tsx";
import { SendKeys, SheetReview } from "../SheetReview.tsx";
import { MyEdge, VoteCover } from "../VoteCover.tsx";
import { ballotFace, hurry, troubleOf } from "../voting-face.ts";
import type { BoothProps } from "./booth.ts";
import { Checked } from "./Keys.tsx";
import { Address, Code, Step, Working } from "./Parts.tsx";
import type { Bar, Spoiled, Stand } from "./voter.ts";
import { mishapText, sayBox } from "./words.ts";

interface Props extends BoothProps { vote: VotePart }

const isBar = (stand: Stand | undefined): stand is Bar => stand === "unissued" || stand === "elsewhere" || stand === "misfit";

export function BoxCover({ above, ...props }: Props & { above: JSX.Element }): JSX.Element {
  const { tablet, vote, booth: { voter } } = props;
  if (!vote.sheet && voter.stand.value === "blank" && !voter.choice.value && !voter.spoiled.value) {
    return <VoteCover tablet={tablet} vote={vote} above={above} onPress={(choice) => { voter.choice.value = choice; }} />;
  }
  return <SheetFrame tablet={tablet} vote={vote} above={above}><Body {...props} /><BoxEdge {...props} /></SheetFrame>;
}

function Body(props: Props): JSX.Element {
  const { tablet, vote, booth: { voter } } = props;
  const stand = voter.stand.value;
  if (isBar(stand)) return <Step bad title={sayBox(`booth.bar.${stand}`)}><p>{sayBox(`booth.bar_hint.${stand}`)}</p><p>{mishapText(voter.unready.value)}</p></Step>;
  if (stand === "handed" || stand === "cast") return <Given {...props} />;
  if (voter.spoiled.value) return <Opened spoiled={voter.spoiled.value} />;
  if (voter.choice.value) return <Confirming {...props} choice={voter.choice.value} />;
  if (stand === "blank" && vote.sheet) return <SheetLines tablet={tablet} vote={vote} sheet={vote.sheet} />;
  return <div class="bx-step"><Working label={sayBox("booth.preparing")} /></div>;
}

function Confirming({ tablet, vote, booth: { voter }, choice }: Props & { choice: Pressed }): JSX.Element {
  // A paper is only made for a manifest whose own fingerprint is this one.
  const [tracker, fingerprint] = [voter.tracker.value, tablet.live.parts.box.value?.vote?.fingerprint];
  return (
    <>
      {vote.sheet && <SheetReview tablet={tablet} vote={vote} sheet={vote.sheet} />}
      {isPlain(choice) && (
        <Step title={sayBallot("ballots.review_title")}><p class="bx-choice">{text(`words.${choice}`)}</p></Step>
      )}
      {voter.forgetful.value && <p class="strip loss" role="alert">{sayBox("booth.storage")}</p>}
      <div class="bx-tracker" role="status">
        {tracker ? <Code name={sayBox("booth.tracker")} code={tracker} /> : <Working label={sayBox("booth.preparing")} />}
        {tracker && <><small>{sayBox("booth.check_hint")}</small><Key icon="search" onPress={() => voter.spoil()}>{sayBox("booth.check")}</Key></>}
        {tracker && fingerprint && <p class="bx-sealed">{sayBox("booth.sealed_under")} <span>{grouped(fingerprint)}</span></p>}
      </div>
    </>
  );
}

function Opened({ spoiled }: { spoiled: Spoiled }): JSX.Element {
  return (
    <Step title={sayBox("booth.spoiled")}>
      <div class="bx-pair">
        <Address path={spoiled.path} label={sayBox("booth.check_link")} />
        <div>
          <Code name={sayBox("booth.tracker")} code={spoiled.tracker} />
          <p>{sayBox("booth.spoiled_hint")}</p>
          <p class="k">{sayBox("booth.spoiled_private")}</p>
        </div>
      </div>
    </Step>
  );
}

function Given({ tablet, vote, booth: { voter, keeper } }: Props): JSX.Element {
  const [receipt, cast, mine] = [voter.receipts.current.value, voter.stand.value === "cast", tablet.live.ballot.value];
  return (
    <Step title={cast ? sayBallot("ballots.in_box") : sayBox("booth.handed")}>
      {receipt && <Code large name={sayBox("booth.tracker")} code={receipt.tracker} />}
      <p>{sayBox(!receipt ? "booth.cast_elsewhere" : cast ? "booth.cast_hint" : "booth.handed_hint")}</p>
      {!cast && mine.refused !== undefined && mine.mayPress && <Key look="tall" icon="vote" onPress={() => voter.send()}>{sayBox("booth.send_again")}</Key>}
      {cast && <p class="k">{sayBox("booth.figures", { issued: tablet.live.parts.box.value?.vote?.issued ?? 0, returned: vote.pressed })}</p>}
      {cast && <Checked keeper={keeper} />}
    </Step>
  );
}

function BoxEdge(props: Props): JSX.Element {
  const { tablet, vote, booth: { voter } } = props;
  const [stand, mine] = [voter.stand.value, tablet.live.ballot.value];
  const trouble = troubleOf(mine, vote);
  if (trouble || stand === "handed" || stand === "cast") {
    return <MyEdge tablet={tablet} vote={vote} mine={mine} face={ballotFace(mine, vote, tablet.fresh.value)} trouble={trouble} />;
  }
  if (stand === "blank") return <BlankEdge {...props} />;
  return <DeskEdge stateFirst bold={sayBox(isBar(stand) ? "booth.barred" : "booth.not_cast")} acts={isBar(stand) && <CallSecretary tablet={tablet} />} />;
}

function BlankEdge({ tablet, vote, booth: { voter } }: Props): JSX.Element {
  const [{ sheet }, marks] = [vote, tablet.marking.marks.value];
  const bold = hurry(tablet.live.ballot.value, vote, tablet.live.now.value) ? sayBox("booth.hurry") : sayBox("booth.not_cast");
  if (voter.spoiled.value) {
    const anew = <GoldKey mode="now" act="anew" icon="undo" label={sayBox("booth.anew")} onAct={() => { voter.spoiled.value = undefined; }} />;
    return <DeskEdge stateFirst small={sayBox("booth.spoiled_void")} bold={bold} acts={<CallSecretary tablet={tablet} />} gold={anew} />;
  }
  if (sheet && !voter.choice.value) return <MarkingEdge tablet={tablet} vote={vote} sheet={sheet} onReview={() => { voter.choice.value = `sheet:${marks}`; }} />;
  return (
    <SendKeys
      validity={sheet ? validityOf(sheet, marks) : "valid"} bold={`${bold}. ${sayBallot("ballots.review_final")}`}
      off={voter.tracker.value ? undefined : sayBox("booth.preparing")}
      onEdit={() => { voter.choice.value = undefined; }} onSend={() => voter.cast()}
    />
  );
}
