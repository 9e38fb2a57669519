/** Who is next: the list the moment is about, or the panel that was chosen instead. */

import type { JSX } from "preact";
import { useRef } from "preact/hooks";
import { NotesPanel } from "./body/NotesPanel.tsx";
import { awaitsWiping } from "./box/afterwards.ts";
import { KeysPanel } from "./box/KeysPanel.tsx";
import type { Desk, Panel } from "./desk.ts";
import { AfarPanel } from "./AfarPanel.tsx";
import { DevicesPanel } from "./DevicesPanel.tsx";
import { LobbyPanel } from "./LobbyPanel.tsx";
import { ElectionsPanel } from "./ElectionsPanel.tsx";
import { FeedPanel } from "./FeedPanel.tsx";
import { FollowsPanel } from "./FollowsPanel.tsx";
import { GroupsPanel } from "./GroupsPanel.tsx";
import { listOf } from "./lists.ts";
import { ListPanel } from "./ListPanel.tsx";
import { MicrophonePanel } from "./MicrophonePanel.tsx";
import { NoticesPanel } from "./NoticesPanel.tsx";
import { PeoplePanel } from "./PeoplePanel.tsx";
import { PersonPanel } from "./PersonPanel.tsx";
import { PresidingPanel } from "./PresidingPanel.tsx";
import { PrintPanel } from "./PrintPanel.tsx";
import { PromisesPanel } from "./PromisesPanel.tsx";
import { isQuestioning } from "./questioning.ts";
import { QuestioningPanel } from "./QuestioningPanel.tsx";
import { QueuePanel } from "./QueuePanel.tsx";
import { AnswersPanel } from "./AnswersPanel.tsx";
import { ScreenPanel } from "./ScreenPanel.tsx";
import { LegendPanel } from "./SeatPanel.tsx";
import { SeriesPanel } from "./SeriesPanel.tsx";
import { SpeakingPanel } from "./SpeakingPanel.tsx";
import { VersionsPanel } from "./VersionsPanel.tsx";
import { VotesPanel } from "./VotesPanel.tsx";
import { consequences } from "./ways-on.ts";
import { WhyPanel } from "./WhyPanel.tsx";
import { useWholeRows } from "./whole-rows.ts";

const PANELS: Readonly<Record<Exclude<Panel, "phase">, (props: { desk: Desk }) => JSX.Element>> = {
  queue: QueuePanel, people: PeoplePanel, person: PersonPanel, speaking: SpeakingPanel, microphones: MicrophonePanel,
  devices: DevicesPanel, afar: AfarPanel, feed: FeedPanel, notices: NoticesPanel, presiding: PresidingPanel, votes: VotesPanel, series: SeriesPanel, versions: VersionsPanel, groups: GroupsPanel, promises: PromisesPanel, elections: ElectionsPanel, screen: ScreenPanel,
  keys: KeysPanel, lobby: LobbyPanel, print: PrintPanel, legend: LegendPanel, why: WhyPanel,
};

export function RightColumn({ desk }: { desk: Desk }): JSX.Element {
  const column = useRef<HTMLDivElement>(null);
  useWholeRows(column, desk.facts.value.now);
  return <div class="col right" ref={column} key="right"><Chosen desk={desk} /></div>;
}

function Chosen({ desk }: { desk: Desk }): JSX.Element {
  const panel = desk.panel.value;
  if (panel !== "phase") {
    const Panel = PANELS[panel];
    return <Panel desk={desk} />;
  }
  const f = desk.facts.value;
  const phase = desk.phase.value;
  const collectsBallots = phase === "open" && f.vote?.form !== "hands";
  if (f.notes && !collectsBallots) return <NotesPanel desk={desk} />;
  if (phase === "declared" && f.vote?.choices !== undefined) return <AnswersPanel desk={desk} />;
  if (phase === "idle" && f.agenda?.in_groups) return <GroupsPanel desk={desk} />;
  if (phase === "declared" && consequences(f.vote).length > 0) return <FollowsPanel desk={desk} list={consequences(f.vote)} />;
  if (phase === "declared" && f.vote?.verifiable) return <KeysPanel desk={desk} />;
  if (phase === "item" && (f.desk?.step?.kind === "nominate" || f.desk?.step?.kind === "close_list")) return <ElectionsPanel desk={desk} />;
  const list = listOf(f, phase);
  if (list) return <ListPanel desk={desk} list={list} />;
  if (isQuestioning(f)) return <QuestioningPanel desk={desk} />;
  return awaitsWiping(f, phase) ? <KeysPanel desk={desk} /> : <QueuePanel desk={desk} />;
}
