/** One live screen: everything it is shown, everything it can ask, and how its link to the hub stands. */

import { type ReadonlySignal, effect, signal } from "@preact/signals";
import { type Outcome, createAsks } from "./asks.ts";
import type { Pressed } from "./ballot.ts";
import { type Teller, watchBattery } from "./battery.ts";
import { rewording } from "./catalogue.ts";
import { createClock } from "./clock.ts";
import { Connection } from "./connection.ts";
import { type FollowingWire, createFollowingWire } from "./following.ts";
import { hours } from "./format.ts";
import { isFresh, type Link, restsFor } from "./link.ts";
import type { MyBallot } from "./my-ballot.ts";
import { type MediaWire, createMediaWire } from "./media/wire.ts";
import { PastConnection, past, standingClock } from "./past.ts";
import { ALLOWED, type Command, type CommandName, type FromHub, type Presence, type Welcome } from "./protocol.ts";
import { reloadWhenUpgraded, typing } from "./reload.ts";
import { type PartSignals, createStore } from "./store.ts";
import { createVoting } from "./voting.ts";
import { rewordingFor } from "./wording.ts";

export interface Options {
  readonly screen: string;
  readonly room?: string;
  readonly session?: string;
  /** The token of the guest link by which this page was opened. */
  readonly link?: string;
  /** The session that the hub chose for this page. The page reloads when the hub chooses another. */
  readonly shown?: string;
  /** The tag of the person for whom this page was drawn. The hub lets it connect as nobody else. */
  readonly owner?: string;
  /** The build of this page; without it the page never loads itself anew. */
  readonly build?: string;
  /** What else must be over before the page may load itself anew; unsent presses and open votes always must. */
  readonly mayReload?: () => boolean;
}

export interface Live {
  /** What the eyes in front of this screen may see; a part with nothing to show is undefined. */
  readonly parts: PartSignals;
  readonly presence: ReadonlySignal<Presence["screens"]>;
  readonly lost: ReadonlySignal<NonNullable<Presence["lost"]>>;
  readonly connectionsUnknown: ReadonlySignal<boolean>;
  readonly link: ReadonlySignal<Link>;
  /** Open, and a word heard within the last five seconds. */
  fresh(): boolean;
  /** The hub's time (µs): ticking, and just now. */
  readonly now: ReadonlySignal<number>;
  hubNow(): number;
  /** The shortest round trip to the hub lately (ms). */
  readonly trip: ReadonlySignal<number | undefined>;
  readonly welcome: ReadonlySignal<Welcome | undefined>;
  ask(command: Command, id?: string): Promise<Outcome>;
  /** How many asks are unanswered. */
  readonly pending: ReadonlySignal<number>;
  /** Whether one of my roles may ask this: for hiding keys; the hub decides. */
  allowed(name: CommandName): boolean;
  /** What is said with the hub about sound and picture. */
  readonly media: MediaWire;
  /** A presenter's pointer, and how many follow. */
  readonly following: FollowingWire;
  readonly ballot: ReadonlySignal<MyBallot>;
  press(choice: Pressed): void;
  dropPress(): void;
  stop(): void;
}

const PINGS_MS = [0, 150, 400, 1000];
/** How this screen fares is told a little less often than the hub takes it. */
const SIGNAL_FIRST_MS = 1200;
const REPORT_EVERY_MS = 12_000;
const LONGEST_TRIP_MS = 60_000;

/** What the page says of itself: which session it belongs to, which screen it is, and its build. */
export function pageOptions(data: DOMStringMap = document.body.dataset): Options {
  return {
    screen: data.screen ?? "tablet",
    ...(data.room ? { room: data.room } : {}),
    ...(data.session ? { session: data.session } : {}),
    ...(data.served && !data.session ? { shown: data.served } : {}),
    ...(data.link ? { link: data.link } : {}),
    ...(data.owner ? { owner: data.owner } : {}),
    ...(data.build ? { build: data.build } : {}),
  };
}

export function addressOf(options: Options, page: { readonly protocol: string; readonly host: string }): string {
  const query = new URLSearchParams({ room: options.room ?? "hall", screen: options.screen });
  if (options.session !== undefined) query.set("session", options.session);
  if (options.link !== undefined) query.set("link", options.link);
  if (options.shown !== undefined) query.set("shown", options.shown);
  if (options.owner !== undefined) query.set("owner", options.owner);
  return `${page.protocol === "https:" ? "wss:" : "ws:"}//${page.host}/live?${query}`;
}

export function startLive(options: Options = pageOptions()): Live {
  const store = createStore();
  // A tablet runs on its battery, and shows fractions of a second only of its own time.
  const rests = (): boolean => options.screen === "tablet" && store.parts.vote.peek()?.stage !== "open" && !store.parts.own.peek()?.speaking;
  const clock = past === undefined ? createClock(undefined, rests) : standingClock();
  const welcome = signal<Welcome | undefined>(undefined);
  const served = signal<string | undefined>(undefined);
  let refreshing = false;
  let pings: ReturnType<typeof setTimeout>[] = [];

  const connection = new (past === undefined ? Connection : PastConnection)({
    url: `${addressOf(options, location)}&compress=deflate`,
    have: store.digests,
    healthUrl: "/healthz",
    hubNow: clock.hubNow,
    heard: (frame) => heard(frame),
    deleted: () => leaveDeleted(options.session ?? options.shown ?? ""),
    lost() {
      refreshing = false;
      stopPings();
      voting.lost();
      media.lost();
      following.lost();
    },
  });
  const fresh = (): boolean => isFresh(connection.link.value);
  const asks = createAsks((frame) => connection.send(frame), (command) => mayReach(connection.link.peek(), command));
  const voting = createVoting((frame) => connection.send(frame), store, `nghitruong.ballot.${options.session ?? options.shown ?? ""}`);

  const media = createMediaWire((frame) => connection.send(frame), () => connection.prove());
  const following = createFollowingWire((frame) => connection.send(frame));

  const ping = (): void => void connection.send({ say: "ping", sent: performance.now() });
  const battery = watchBattery(navigator as Teller);
  /** By the clock alone, never because somebody did something. */
  const signalHealth = (): void => {
    const trip = clock.trip.peek();
    const ahead = Math.round(Date.now() - clock.hubNow() / 1000);
    connection.send({ say: "signal", ahead, ...(trip === undefined ? {} : { trip: Math.min(LONGEST_TRIP_MS, Math.round(trip)) }), ...battery() });
  };
  const stopPings = (): void => {
    for (const timer of pings) clearTimeout(timer);
    pings = [];
  };
  const startPings = (): void => {
    stopPings();
    pings = [
      ...PINGS_MS.map((ms) => setTimeout(ping, ms)),
      setTimeout(signalHealth, SIGNAL_FIRST_MS),
      setInterval(() => { ping(); signalHealth(); }, REPORT_EVERY_MS),
    ];
  };

  const heard = (frame: FromHub): void => {
    switch (frame.say) {
      case "welcome":
        if (past === undefined && options.shown !== undefined && options.shown !== String(frame.session)) {
          connection.stop();
          return reloadIn(frame.room);
        }
        clock.heardWord(frame.now);
        welcome.value = frame;
        served.value = frame.build;
        if (past !== undefined) return voting.forget();
        voting.welcomed(frame);
        return startPings();
      case "snapshot":
        refreshing = false;
        store.takeSnapshot(frame);
        voting.looked();
        if (!connection.link.peek().open) {
          connection.opened();
          asks.reconnected();
          media.opened();
          following.opened();
        }
        return;
      case "patch":
        if (store.takePatch(frame) === "gap") return refresh();
        return voting.looked();
      case "presence":
        return store.takePresence(frame);
      case "beat":
        return clock.heardWord(frame.now);
      case "pong":
        return clock.heardPong(frame.sent, frame.now);
      case "recorded":
      case "refusal":
        if (!asks.answered(frame)) voting.answered(frame);
        return;
      case "superseded":
        return voting.superseded();
      case "pointer":
      case "followers":
        return following.heard(frame);
      case "gone":
        return;
      default:
        return media.heard(frame);
    }
  };
  /** At most one is outstanding: the snapshot it brings mends every part at once. */
  const refresh = (): void => {
    if (!refreshing) refreshing = connection.send({ say: "refresh" });
  };

  const stopHours = effect(() => void (hours.value = store.parts.session.value?.hours ?? []));
  const stopRewording = effect(() => {
    const host = store.parts.session.value?.host;
    rewording.value = host && rewordingFor(host);
  });
  const stopReload = reloadWhenUpgraded({
    own: options.build,
    served,
    now: clock.now,
    safe: () =>
      store.parts.vote.value?.stage !== "open" && asks.pending.value === 0 && !voting.unsettled() &&
      !typing() && (options.mayReload?.() ?? true),
    reload: () => location.reload(),
  });

  return {
    parts: store.parts,
    presence: store.presence,
    lost: store.lost,
    connectionsUnknown: store.connectionsUnknown,
    link: connection.link,
    fresh,
    now: clock.now,
    hubNow: clock.hubNow,
    trip: clock.trip,
    welcome,
    ask: (command, id) => asks.ask(command, id).then((outcome) => explained(outcome, connection.link.peek())),
    pending: asks.pending,
    allowed: (name) => mayAsk(name, store.parts.own.value?.roles ?? []) || store.parts.own.value?.for_chair?.includes(name) === true,
    media,
    following,
    ballot: voting.ballot,
    press: voting.press,
    dropPress: voting.drop,
    stop() {
      stopReload();
      stopHours();
      stopRewording();
      stopPings();
      voting.stop();
      clock.stop();
      connection.stop();
    },
  };
}

/** Loads the page for another session, which may lack the room and the document in the address. */
function reloadIn(room: string): void {
  const address = new URL(location.href);
  if (address.searchParams.get("room") !== room) address.searchParams.delete("room");
  address.searchParams.delete("version");
  address.hash = "";
  location.replace(address);
}

/** Asks for the deleted session's page, from which the hub redirects to where this screen belongs now. */
function leaveDeleted(session: string): void {
  const address = new URL(location.href);
  address.searchParams.set("session", session);
  address.hash = "";
  location.replace(address);
}

/** A hub that is there and can't record is no lost connection. */
function explained(outcome: Outcome, link: Link): Outcome {
  return outcome.is === "refused" && outcome.reason === "stale" ? { ...outcome, reason: restsFor(link) } : outcome;
}

/** What ends the wait for a second copy is heard while nothing else is. */
export function mayReach(link: Link, command: Command): boolean {
  return isFresh(link) || (link.open && link.copyMissing === true && command.do === "GoOnWithOneCopy");
}

export function mayAsk(name: CommandName, roles: readonly string[]): boolean {
  return ALLOWED[name].some((role) => roles.includes(role));
}
