/** The public page: which session, which item, who speaks, and what the machine heard. */

import type { JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import en from "../../hub/catalogue/en/portal.json" with { type: "json" };
import vi from "../../hub/catalogue/vi/portal.json" with { type: "json" };
import { catalogue } from "../../hub/client/catalogue.ts";
import { chooseLanguage, language } from "../../hub/client/theme.ts";
import type { Feed } from "./feed.ts";
import type { Said } from "./lines.ts";

const say = catalogue(vi, en);
const STANDINGS = { open: "portal.open", suspended: "portal.suspended", closed: "portal.closed", none: "portal.none", over: "portal.over" } as const;
const MARKS = { demonstration: "portal.demonstration", rehearsal: "portal.rehearsal" } as const;
/** Whoever has scrolled further up than this is reading, and is left there. */
const NEAR_END_PX = 48;

export function Following({ feed }: { feed: Feed }): JSX.Element {
  const touch = feed.touch.value;
  const session = touch === "idle" ? undefined : feed.parts.session.value;
  const mark = session?.mark ?? (session?.demonstration ? "demonstration" : undefined);
  const other = language.value === "vi" ? "en" : "vi";
  return (
    <>
      <header>
        <div lang="vi"><h1 class="serif">{session?.council ?? "Nghị Trường"}</h1><p>{session?.name}</p></div>
        <button type="button" lang={other} onClick={() => chooseLanguage(other)}>{say("portal.language")}</button>
      </header>
      <main class="lacq">
        {mark && <p class="mark">{say(MARKS[mark])}</p>}
        {session ? <Sitting feed={feed} /> : <p class="standing" role="status">{say(touch === "idle" ? "portal.none" : touch === "lost" ? "portal.unreached" : "portal.connecting")}</p>}
      </main>
    </>
  );
}

function Sitting({ feed }: { feed: Feed }): JSX.Element {
  const [standing, agenda, said] = [feed.standing.value, feed.parts.agenda.value, feed.said.value];
  const [fresh, open] = [feed.touch.value === "fresh", standing === "open"];
  const item = open ? agenda?.items[agenda.under_way ?? ""] : undefined;
  return (
    <>
      {!fresh && <p class="lost" role="alert">{say("portal.lost")}</p>}
      <p class={fresh && open ? "standing on" : "standing"} role="status">{say(STANDINGS[standing])}</p>
      {standing === "closed" && <p>{say("portal.closed_about")}</p>}
      {item && <h2 class="serif" lang="vi" tabIndex={0}>{item.title}</h2>}
      {said && <p class="speaker" lang="vi">{said.speaker}</p>}
      {open && <p class="machine">{say("portal.machine")}{said && fresh && ` · ${say("portal.delay", { delay: said.delay })}`}</p>}
      {open && <Captions said={said} />}
    </>
  );
}

function Captions({ said }: { said: Said | undefined }): JSX.Element {
  const box = useRef<HTMLDivElement>(null);
  const follows = useRef(true);
  const scrolled = ({ currentTarget: at }: { currentTarget: HTMLElement }): void => {
    follows.current = at.scrollHeight - at.scrollTop - at.clientHeight < NEAR_END_PX;
  };
  useLayoutEffect(() => {
    if (follows.current && box.current) box.current.scrollTop = box.current.scrollHeight;
  });
  return (
    <div class="captions" ref={box} onScroll={scrolled} role="log" aria-label={say("portal.captions")} tabIndex={0}>
      {said?.lines.map(({ id, text, gap }) => <p key={id}>{gap && <small>{say("portal.gap")}</small>}<span lang="vi">{text}</span></p>)}
      {!said && <small>{say("portal.no_words")}</small>}
    </div>
  );
}
