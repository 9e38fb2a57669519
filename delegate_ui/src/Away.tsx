/** Stands over the page while the hub is away: since when, and what still works. Afterwards it tells of a ballot that was lost. */

import type { JSX } from "preact";
import { Icon } from "../../hub/client/parts/Icon.tsx";
import { LinkBanner } from "../../hub/client/parts/LinkState.tsx";
import { linkShown } from "../../hub/client/told.ts";
import type { Tablet } from "./tablet.ts";
import { say } from "./words.ts";

export function Away({ tablet, hint }: { tablet: Tablet; hint?: boolean }): JSX.Element | null {
  const link = tablet.live.link.value;
  const shown = linkShown(link, tablet.quarter.value);
  if (!("since" in shown)) return <BallotLost tablet={tablet} />;
  return (
    <LinkBanner link={shown} attempt={Math.max(1, link.attempt)}>
      {hint && shown.kind === "lost" ? say("tablet.away_hint") : undefined}
    </LinkBanner>
  );
}

function BallotLost({ tablet }: { tablet: Tablet }): JSX.Element | null {
  const { parts, ballot } = tablet.live;
  if (!parts.own.value?.ballot_lost && !ballot.value.vanished) return null;
  return (
    <div class="away" role="alert">
      <Icon name="danger" />
      <div><b>{say("tablet.ballot_lost")}.</b> <span>{say("tablet.ballot_lost_hint")}</span></div>
    </div>
  );
}
