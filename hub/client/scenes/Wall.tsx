/** The frame around every scene: the council's name, the time, the comb line, and what must stand on each scene. */

import type { ReadonlySignal } from "@preact/signals";
import type { ComponentChildren, JSX } from "preact";
import { text } from "../catalogue.ts";
import { hour } from "../format.ts";
import { CombLine, Logo } from "../parts/Icon.tsx";
import { LinkState } from "../parts/LinkState.tsx";
import type { VotePart } from "../protocol.ts";
import { BoxStrip } from "./BoxStrip.tsx";
import { annulledName, sessionWords, shortCouncil } from "./facts.ts";
import { useFit } from "./fit.ts";
import type { Picture } from "./picture.ts";
import { unbroken } from "./unbroken.ts";
import { say } from "./words.ts";

export interface SceneProps {
  picture: Picture;
  /** The hub's time (µs). */
  now: ReadonlySignal<number>;
}

/** Minutes are all a wall tells; only this redraws when one passes. */
export function Hour({ now }: Pick<SceneProps, "now">): JSX.Element {
  return <time class="w-hour">{hour(now.value / 1000)}</time>;
}

export function Mark({ picture }: Pick<SceneProps, "picture">): JSX.Element | null {
  if (picture.session?.mark === undefined) return null;
  const label = say(`hall.mark_${picture.session.mark}`);
  // Under `nghitruong demo` the wall leads back to the start page; the desk's preview of it does not.
  const { start, screen } = document.body.dataset;
  return start && screen === "hall" ? <a class="w-mark" href={start} target="_top">{label}</a> : <span class="w-mark">{label}</span>;
}

/** The council's own emblem belongs where the mark of the house stands, once it has one. */
function Head({ picture, now, nameless, title }: SceneProps & { nameless: boolean; title: string | undefined }): JSX.Element {
  const session = picture.session;
  const head = useFit<HTMLElement>(4);
  return (
    <header class="w-head" ref={head}>
      {!nameless && <Logo />}
      {title !== undefined && <h1 class="w-short-line">{title}</h1>}
      {nameless || title !== undefined || session === undefined
        ? <b class="w-council">{session === undefined ? text("words.product") : ""}</b>
        : (
          <>
            <b class="w-council">
              <span class="w-full">{unbroken(session.council)}</span>
              <span class="w-short">{unbroken(shortCouncil(session.council))}</span>
            </b>
            {session.number !== "" && <span class="w-session">{sessionWords(session.number)}</span>}
          </>
        )}
      <Mark picture={picture} />
      {session !== undefined && <Hour now={now} />}
      <CombLine />
    </header>
  );
}

/** The item's scene has its own band. On any other, an annulment covers the head. */
function AnnulledStrip({ picture }: Pick<SceneProps, "picture">): JSX.Element | null {
  const name = annulledName(picture);
  if (name === undefined || picture.stopped) return null;
  return (
    <p class="w-halted w-annulled" role="status">
      <b>{say("hall.annulled_question")}</b> <span class="w-short-line">{unbroken(name)}</span>
    </p>
  );
}

export interface WallProps extends SceneProps {
  /** The scene's own name, for its style and for tests. */
  name: string;
  /** How many steps its letters have. */
  steps?: number;
  /** Leaves the council's name out of the head, where the scene says it itself. */
  nameless?: boolean;
  /** Stands in the head instead of the council's name. */
  title?: string;
  /** The vote that the scene is about; a verifiable one brings its strip. */
  vote?: VotePart;
  class?: string;
  children?: ComponentChildren;
}

export function Wall(props: WallProps): JSX.Element {
  const { picture, now, name, vote, steps = 1, nameless = false, children } = props;
  const main = useFit<HTMLElement>(steps);
  return (
    <div class={vote?.verifiable ? "w-wall w-boxed" : "w-wall"} data-scene={name}>
      <Head picture={picture} now={now} nameless={nameless} title={props.title} />
      {picture.stopped && (
        <div class="w-halted" role="alert">
          <b>{say(picture.stopped.kind === "lost" ? "hall.figures_stopped" : "hall.vote_halted")}</b><LinkState link={picture.stopped} />
        </div>
      )}
      {name !== "item" && <AnnulledStrip picture={picture} />}
      <main class={`w-main w-${name}${props.class ? ` ${props.class}` : ""}`} ref={main}>{children}</main>
      {vote && <BoxStrip picture={picture} now={now} vote={vote} />}
    </div>
  );
}
