/** Lines of lists: somebody who waits to speak, somebody named for any other reason, an item of the agenda. */

import type { ComponentChildren, JSX } from "preact";
import { text } from "../catalogue.ts";
import type { ItemState } from "../item-state.ts";
import { HOME } from "../media/party.ts";
import { parted } from "../names.ts";
import { Icon } from "./Icon.tsx";
import { Menu } from "./Menu.tsx";
import type { MenuAct } from "./Menu.tsx";

export interface PersonLineProps {
  /** A mark, an icon or a number in front. */
  lead?: ComponentChildren;
  name: string;
  /** "Tổ 4", "chờ 14′", "chưa phát biểu": joined by dots. */
  facts?: readonly string[];
  /** Icons or a key at the end. */
  trail?: ComponentChildren;
  look?: "first" | "me";
}

export function PersonLine({ lead, name, facts, trail, look }: PersonLineProps): JSX.Element {
  // What tells namesakes apart goes to a second line rather than being cut off.
  const [itself, apart] = parted(name);
  return (
    <li class={`ps ${look ?? ""}`.trimEnd()}>
      <span class="ld">{lead}</span>
      <div class="who">
        {apart === "" ? <div class="nm">{name}</div> : <div class="nm namesake"><span>{itself}</span> <span>{apart}</span></div>}
        {facts && facts.length > 0 && <div class="mt">{facts.join(" · ")}</div>}
      </div>
      <span class="tl">{trail}</span>
    </li>
  );
}

/** Marks somebody who attends from this room afar. */
export function AfarMark({ room }: { room: string }): JSX.Element {
  return <><Icon name={room === HOME ? "home" : "screen"} /><span class="vh">{text(room === HOME ? "words.at_home" : "words.remote_site")}</span></>;
}

export interface QueueRowProps {
  place: number;
  name: string;
  facts: readonly string[];
  /** The room of somebody afar. */
  afar?: string | undefined;
  debate?: boolean;
  /** The one who is called next. */
  first?: boolean;
  /** Invite, move, skip, refuse; left out where the list is only read. */
  acts?: readonly MenuAct[];
}

export function QueueRow(props: QueueRowProps): JSX.Element {
  const trail = (
    <>
      {props.debate && <><Icon name="debate" /><span class="vh">{text("words.debate")}</span></>}
      {props.afar !== undefined && <AfarMark room={props.afar} />}
      {props.acts && (
        <Menu acts={props.acts} look="bare" label={text("words.other_acts_with", { name: props.name })} />
      )}
    </>
  );
  const lead = <b class={props.first ? "disc gilt" : "disc"}>{props.place}</b>;
  return (
    <PersonLine
      lead={lead}
      name={props.name}
      facts={props.facts}
      trail={trail}
      {...(props.first ? { look: "first" as const } : {})}
    />
  );
}

export interface AgendaRowProps {
  number: string | number;
  title: string;
  state: ItemState;
  onPress?: () => void;
  /** False for the rows that only the arrow keys reach. */
  tabStop?: boolean;
}

export function AgendaRow(props: AgendaRowProps): JSX.Element {
  const { number, title, state } = props;
  const words = { done: text("words.item_done"), rejected: text("words.outcome_rejected"), now: text("words.item_now"), next: "", unvoted: "", handed_out: "" }[state];
  return (
    <li class={`ag ${state}`} aria-current={state === "now" ? "step" : undefined}>
      <i>{state === "done" ? <Icon name="done" /> : state === "rejected" ? <Icon name="close" /> : number}</i>
      {props.onPress
        ? <button type="button" class="go" tabIndex={props.tabStop === false ? -1 : 0} onClick={props.onPress}><Title title={title} /></button>
        : <Title title={title} />}
      {words && <span class="vh">({words})</span>}
      {state === "unvoted" && <b class="used">{text("words.item_unvoted")}</b>}
      {state === "handed_out" && <span class="used">{text("words.item_handed_out")}</span>}
    </li>
  );
}

/** Each word is a box, so that a shortened title ends between words: half a syllable reads as another word. */
function Title({ title }: { title: string }): JSX.Element {
  return <span class="tx">{title.split(" ").map((word, index) => <>{index > 0 && " "}<span>{word}</span></>)}</span>;
}
