/** Following a presenter in the reader, and presenting from it while one has the floor. */

import { computed } from "@preact/signals";
import type { JSX } from "preact";
import { GoldKey } from "../../../../hub/client/parts/GoldKey.tsx";
import { Icon } from "../../../../hub/client/parts/Icon.tsx";
import { Key } from "../../../../hub/client/parts/Key.tsx";
import { frameOf, spotOf } from "../../../../hub/client/presenting/clauses.ts";
import { Ring } from "../../../../hub/client/presenting/Ring.tsx";
import { say } from "../../../../hub/client/presenting/words.ts";
import type { PresentationPart } from "../../../../hub/client/protocol.ts";
import type { Tablet } from "../../tablet.ts";
import { type Following, createFollowing } from "./following.ts";
import { FromFloor, createFromFloor } from "./FromFloor.tsx";

interface Led { tablet: Tablet; now: PresentationPart }

export function followPresenters(tablet: Tablet): void {
  const { reader, live } = tablet;
  const fromFloor = createFromFloor(tablet);
  const reads = computed(() => live.allowed("ShowPage"));
  const offered = computed(() => (tablet.fresh.value && reads.value && !fromFloor.mine.value ? live.parts.presentation.value : undefined));
  const following = createFollowing(reader, live.following, offered);
  const followed = (): PresentationPart | undefined => (following.on.value ? offered.value : undefined);
  const { clause } = following;
  reader.plug({
    led: (version) => (offered.value?.version === version ? offered.value.page : undefined),
    strip() {
      const now = followed();
      return <><div role="status">{now && <Along tablet={tablet} now={now} end={following.end} />}</div><FromFloor tablet={tablet} fromFloor={fromFloor} /></>;
    },
    overlay(version, page) {
      const now = followed();
      return now?.version === version.id && now.page === page && <Ring spot={spotOf(live.following.pointer.value, now)} inSight />;
    },
    marks(page) {
      const now = followed();
      const words = now?.version === reader.version.value?.id && now?.page === page ? clause.value : undefined;
      return words?.length ? [{ box: frameOf(words), class: "pr-marked" }] : [];
    },
    remark({ versions }) {
      const now = offered.value;
      return now && versions.some(({ id }) => id === now.version) ? whoPresents({ tablet, now }) : undefined;
    },
    edge() {
      const now = offered.value;
      if (now === undefined) return undefined;
      return { small: whoPresents({ tablet, now }), ...(following.on.value ? {} : { gold: <Offer tablet={tablet} now={now} following={following} /> }) };
    },
  });
}

function who({ tablet, now }: Led): string {
  if (now.capacity !== "speaker") return say(`present.by_${now.capacity}`);
  return tablet.live.parts.people.value?.people[now.person]?.name ?? "";
}

function whoPresents(led: Led): string {
  const said = say("present.who_presents", { who: who(led), page: led.now.page });
  return said.charAt(0).toUpperCase() + said.slice(1);
}

function Offer({ following, ...led }: Led & { following: Following }): JSX.Element {
  const wandered = led.tablet.reader.version.value?.id === led.now.version;
  const label = say(wandered ? "present.follow_again" : "present.follow", { who: who(led), page: led.now.page });
  return <GoldKey mode="now" act="follow" icon="screen" label={label} onAct={following.begin} />;
}

function Along({ end, ...led }: Led & { end: () => void }): JSX.Element {
  return (
    <div class="pr-hint">
      <Icon name="screen" />
      <span><b>{say("present.following", { who: who(led) })}</b> {say("present.following_hint")}</span>
      <Key onPress={end}>{say("present.read_alone")}</Key>
    </div>
  );
}
