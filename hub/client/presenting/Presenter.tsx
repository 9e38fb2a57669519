/** The presenter's page, over the desk or a speaker's tablet. It is modal, so no stroke here cuts a microphone there. */

import type { ComponentChildren, JSX } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { fullNameOf } from "../documents/names.ts";
import { numberOf } from "../figures.ts";
import { DeskEdge } from "../parts/DeskEdge.tsx";
import { useModal } from "../parts/Dialog.tsx";
import { GoldKey } from "../parts/GoldKey.tsx";
import { Icon } from "../parts/Icon.tsx";
import { Key } from "../parts/Key.tsx";
import type { PresentationPart } from "../protocol.ts";
import { Aside } from "./Aside.tsx";
import { Chooser } from "./Chooser.tsx";
import { headingOver, nameOf } from "./clauses.ts";
import type { Lectern } from "./lectern.ts";
import { type Sight, beside, portionIn } from "./portions.ts";
import { Sheet } from "./Sheet.tsx";
import { say } from "./words.ts";

export interface PresenterProps {
  lectern: Lectern;
  onBack: () => void;
  /** At the end of the bar: the hour. */
  corner: ComponentChildren;
  /** The wall's picture, where the screen can draw it. */
  wall?: ComponentChildren;
  /** A speaker's clock. */
  clock?: ComponentChildren;
}

interface Presenting extends PresenterProps { now: PresentationPart }

/** Remote controls send Page Up and Page Down, or the arrows. */
const STEPS: Readonly<Record<string, 1 | -1>> = { ArrowRight: 1, PageDown: 1, ArrowLeft: -1, PageUp: -1 };
const CLAUSES: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowUp: -1 };

function stepOf(lectern: Lectern, now: PresentationPart, way: 1 | -1): Sight | undefined {
  const shown = lectern.shown.value;
  return beside(shown?.page === now.page ? shown.leaf : undefined, now, way);
}

const go = (lectern: Lectern, to: Sight | undefined): void => void (to && lectern.show(to.page, to));

function steer(lectern: Lectern, now: PresentationPart, event: KeyboardEvent): void {
  const [way, clauses] = [STEPS[event.key], CLAUSES[event.key]];
  if (event.ctrlKey || event.altKey || event.metaKey || !(way || clauses)) return;
  event.preventDefault();
  if (event.repeat) return;
  if (way) return go(lectern, stepOf(lectern, now, way));
  const paragraphs = lectern.shown.peek()?.leaf.paragraphs ?? [];
  // The first clause is the first of the portion on the wall.
  const before = now.clause ?? paragraphs.findIndex((words) => (words.at(-1)?.[2] ?? 0) >= (now.y ?? 0)) - 1;
  const clause = before + (clauses ?? 0);
  if (clause >= -1 && clause < paragraphs.length) void lectern.show(now.page, clause < 0 ? {} : { clause });
}

/** Else the list of documents would take the page's place without a word. */
function useEnding(running: boolean): string | undefined {
  const ran = useRef(false);
  ran.current ||= running;
  return ran.current && !running ? say("present.ended") : undefined;
}

export function Presenter(props: PresenterProps): JSX.Element {
  const { lectern, onBack } = props;
  const dialog = useModal();
  const [other, wantOther] = useState(false);
  const running = lectern.live.parts.presentation.value;
  const now = other ? undefined : running;
  const back = running && other ? () => wantOther(false) : onBack;
  const ending = useEnding(running !== undefined);
  const trouble = lectern.live.fresh() ? lectern.trouble.value ?? ending : say("present.cut_off");
  useEffect(lectern.live.following.follow, []);
  return (
    <dialog ref={dialog} class="pr" aria-label={say("present.present")} onCancel={(event) => { event.preventDefault(); back(); }}>
      <header class="pr-bar">
        <Key look="plain" icon="back" onPress={back}>{say("present.back")}</Key>
        <Title lectern={lectern} choosing={now === undefined} />
        {now && <Key look="plain" icon="page" onPress={() => wantOther(true)}>{say("present.other_document")}</Key>}
        {props.corner}
      </header>
      <div role="alert">{trouble && <p class="pr-trouble"><Icon name="danger" />{trouble}</p>}</div>
      {now ? <Turning {...props} now={now} /> : <Chooser lectern={lectern} onChosen={() => wantOther(false)} />}
    </dialog>
  );
}

function Title({ lectern, choosing }: { lectern: Lectern; choosing: boolean }): JSX.Element {
  const agenda = lectern.live.parts.agenda.value;
  const item = agenda?.items[agenda.under_way ?? ""];
  const leaf = lectern.shown.value?.leaf;
  const title = leaf ? say("present.presenting", { title: fullNameOf(leaf.document, leaf.number) }) : say("present.present");
  return (
    <div class="pr-title">
      <h1 tabIndex={-1} data-safe>{choosing ? say("present.choose") : title}</h1>
      {item && <span>{say("present.item", { number: numberOf(agenda, item.id) ?? "" })}. {item.title}</span>}
    </div>
  );
}

function Turning(props: Presenting): JSX.Element {
  const { lectern, now } = props;
  // A finger that points can't scroll the page.
  const [points, setPoints] = useState(() => matchMedia("(pointer: fine)").matches);
  const shown = lectern.shown.value;
  useEffect(() => {
    const listen = (event: KeyboardEvent): void => steer(lectern, lectern.live.parts.presentation.peek() ?? now, event);
    document.addEventListener("keydown", listen);
    return () => document.removeEventListener("keydown", listen);
  }, []);
  return (
    <>
      <div class="pr-body">
        <Pages lectern={lectern} now={now} />
        <div class="pr-middle">
          <Hint lectern={lectern} now={now} />
          <div class="pr-well" role="group" aria-label={say("present.page", { page: now.page })} tabIndex={0}>
            {shown ? <Sheet lectern={lectern} shown={shown} points={points} /> : <p role="status">{say(lectern.failed.value ? "present.page_failed" : "present.loading")}</p>}
          </div>
        </div>
        <Aside lectern={lectern} now={now} wall={props.wall} clock={props.clock} />
      </div>
      <Edge {...props} pointer={<Key look="tall" icon="pointer" pressed={points} onPress={() => setPoints(!points)}>{say("present.pointer")}</Key>} />
    </>
  );
}

function Pages({ lectern, now }: Pick<Presenting, "lectern" | "now">): JSX.Element {
  const pages = useRef<HTMLElement>(null);
  useEffect(() => void pages.current?.querySelector("[aria-current]")?.scrollIntoView({ block: "nearest" }), [now.page]);
  return (
    <nav class="pr-pages" ref={pages} aria-label={say("present.all_pages")}>
      {Array.from({ length: now.pages }, (_, index) => index + 1).map((page) => (
        <button key={`${now.version}/${page}`} type="button" aria-label={say("present.page", { page })} aria-current={page === now.page || undefined} onClick={() => void lectern.show(page)}>
          {page}<img loading="lazy" src={`/shelf/versions/${now.version}/pages/${page}/thumbnail?door=${lectern.door}`} alt="" />
        </button>
      ))}
    </nav>
  );
}

/** How to go about it, or that the wall does not show the page. */
function Hint({ lectern, now }: Pick<Presenting, "lectern" | "now">): JSX.Element {
  const scene = lectern.live.parts.scene.value;
  const covered = lectern.onWall.value === undefined;
  const mayUncover = scene?.kind !== "vote" && (scene?.follow === true || lectern.live.allowed("FollowMeeting"));
  const [bold, rest] = covered ? [say("present.covered"), say("present.tablets_go_on")]
    : now.blanked ? [say("present.blanked"), say("present.tablets_go_on")] : [say("present.hint"), say("present.hint_pointer")];
  return (
    <div class="pr-hint">
      <Icon name="screen" />
      <span role="status"><b>{bold}</b> {rest}</span>
      {covered && mayUncover && <Key onPress={() => void lectern.uncover()}>{say("present.uncover")}</Key>}
    </div>
  );
}

/** What the wall shows of the page. */
function sightName({ shown: { value: shown } }: Lectern): string {
  if (shown === undefined) return say("present.loading");
  const clause = shown.leaf.paragraphs[shown.clause ?? -1];
  if (clause) return nameOf(clause, headingOver(clause, shown.page, shown.leaf.headings));
  const { all, at } = portionIn(shown.leaf, shown);
  return all.length > 1 ? say("present.portion_of", { number: at + 1, count: all.length }) : say(shown.whole ? "present.whole_page" : "present.all_text");
}

function Edge({ lectern, now, onBack, pointer }: Presenting & { pointer: ComponentChildren }): JSX.Element {
  const { page, pages, blanked } = now;
  const [back, on] = [stepOf(lectern, now, -1), stepOf(lectern, now, 1)];
  const onwards = on === undefined ? say("present.last_page") : on.page === page ? say("present.next_portion") : say("present.to_page", { page: on.page });
  const whole = now.whole && now.clause === undefined;
  const stop = (): void => void lectern.stop().then((stopped) => stopped && onBack());
  return (
    <DeskEdge
      stateFirst small={say("present.page_of", { page, pages })}
      bold={sightName(lectern)}
      acts={
        <>
          {pointer}
          <Key look="tall" icon="expand" pressed={whole} onPress={() => void lectern.show(page, { whole: !whole, y: now.y ?? 0 })}>{say("present.show_whole")}</Key>
          <Key look="tall" pressed={blanked} onPress={() => void lectern.blank(!blanked)}>{say("present.blank")}</Key>
          <Key look="tall" onPress={stop}>{say("present.stop")}</Key>
          <Key look="tall" icon="back" off={back ? undefined : ""} onPress={() => go(lectern, back)}>{back?.page === page ? say("present.portion_before") : say("present.page", { page: back?.page ?? 1 })}</Key>
        </>
      }
      gold={<GoldKey mode={on ? "now" : "locked"} act="turn" icon="next" label={onwards} onAct={() => go(lectern, on)} />}
    />
  );
}
