/** The keys of a member's step: the gold one that goes on, and the one that stops everything, which asks first. */

import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { grouped } from "../../../hub/client/box/codes.ts";
import { DeskEdge } from "../../../hub/client/parts/DeskEdge.tsx";
import { Dialog } from "../../../hub/client/parts/Dialog.tsx";
import { GoldKey } from "../../../hub/client/parts/GoldKey.tsx";
import { DangerKey } from "../../../hub/client/parts/Key.tsx";
import type { Tablet } from "../tablet.ts";
import { say } from "../words.ts";
import { type Offer, offerOf } from "./duty.ts";
import type { Keeper } from "./keeper.ts";
import { sayBox } from "./words.ts";

/** Nothing where the member has nothing to press: then the usual edge stands. */
export function keysEdge(tablet: Tablet): JSX.Element | undefined {
  const keeper = tablet.booth.value?.keeper;
  const known = keeper?.known.value;
  if (keeper?.duty.value === "broken") return <DeskEdge stateFirst bold={sayBox("booth.await_chair")} />;
  const offer = known && keeper.mayReport ? offerOf(known) : undefined;
  return keeper && offer && <KeysEdge key={`${known?.sealing.id} ${offer.stop}`} tablet={tablet} keeper={keeper} {...offer} />;
}

function KeysEdge({ tablet, keeper, go, stop }: Offer & { tablet: Tablet; keeper: Keeper }): JSX.Element {
  const [asking, ask] = useState(false);
  const off = keeper.busy.value ? sayBox("booth.working") : tablet.fresh.value ? undefined : say("tablet.needs_link_short");
  const lost = stop === "device" || stop === "key";
  const danger = sayBox(lost ? "booth.report_lost" : "booth.differs");
  // The question covers the code just when the member wants to compare it once more.
  const code = lost ? undefined : keeper.known.value?.[stop === "box" ? "code" : "fingerprint"];
  const own = code ? `${sayBox("booth.own_code", { code: grouped(code) })} ` : "";
  return (
    <>
      <DeskEdge
        acts={stop && <DangerKey look="tall" off={off} onPress={() => ask(true)}>{danger}</DangerKey>}
        gold={go && <GoldKey mode={off ? "locked" : "now"} act={go} icon="lock" label={sayBox(`booth.go.${go}`)} reason={off} onAct={() => void keeper[go]()} />}
      />
      {asking && stop && (
        <Dialog
          title={sayBox(lost ? "booth.report_lost_ask" : "booth.differs_ask")} consequence={own + sayBox(`booth.then.${stop}`)} danger={danger} safe={say("tablet.back")}
          onSafe={() => ask(false)} onDanger={() => { ask(false); void (lost ? keeper.reportLost() : keeper.differ()); }}
        />
      )}
    </>
  );
}
