/** The link to the hub, always in sight: live, late by n seconds, lost since when. */

import type { ComponentChildren, JSX } from "preact";
import { text } from "../catalogue.ts";
import { moment } from "../format.ts";
import { Icon } from "./Icon.tsx";

/** What keeps the hub from recording anything. */
export type Hindrance = "unreachable" | "copy_missing" | "disk_full" | "disk_unwritable";

/** How the link is shown; times in milliseconds on the hub's clock. */
export type LinkShown =
  | { readonly kind: "live" }
  | { readonly kind: "late"; readonly seconds: number }
  | Away;
export interface Away { readonly kind: Hindrance | "lost"; readonly since: number }

const HINDERED = {
  unreachable: "words.record_away",
  copy_missing: "words.copy_missing",
  disk_full: "words.disk_full",
  disk_unwritable: "words.disk_unwritable",
} as const;

function words(link: LinkShown): string {
  switch (link.kind) {
    case "live": return text("words.live");
    case "late": return text("words.late", { seconds: link.seconds });
    case "lost": return text("words.lost_since", { time: moment(link.since) });
    default: return text(`${HINDERED[link.kind]}_since`, { time: moment(link.since) });
  }
}

/** A disk that takes nothing is no broken line. */
function iconOf({ kind }: LinkShown): "link" | "danger" | "lost" {
  if (kind === "live" || kind === "late") return "link";
  return kind.startsWith("disk") ? "danger" : "lost";
}

/** `brief`: a banner on the same screen says what is away, and since when. */
export function LinkState({ link, brief }: { link: LinkShown; brief?: boolean }): JSX.Element {
  return (
    <span class={`net ${"since" in link ? "lost" : link.kind}`}>
      <Icon name={iconOf(link)} />
      {brief && "since" in link ? text(link.kind === "lost" ? "words.link_lost" : "words.link_hindered") : words(link)}
    </span>
  );
}

export interface LinkBannerProps {
  link: Away;
  /** Which attempt at reconnecting is under way. */
  attempt: number;
  /** What it means for this screen: "Hội trường vẫn giữ hình cuối." */
  children?: ComponentChildren;
  /** A key at its end, such as calling a technician. */
  act?: ComponentChildren;
}

/** Stands over the page while the hub is away, or the record is. */
export function LinkBanner({ link, attempt, children, act }: LinkBannerProps): JSX.Element {
  return (
    <div class="away" role="alert">
      <Icon name={iconOf(link)} />
      <div>
        <b>{words(link)}</b>
        {link.kind === "lost" ? <Attempt attempt={attempt} /> : <span> · {text(HINDERED[link.kind])}</span>}
        {children !== undefined && <span>. {children}</span>}
      </div>
      {act}
    </div>
  );
}

/** The attempts are counted for eyes only: an alert that repeats itself every few seconds helps nobody. */
function Attempt({ attempt }: { attempt: number }): JSX.Element {
  return <span aria-hidden="true"> · {text("words.reconnecting", { attempt })}</span>;
}
