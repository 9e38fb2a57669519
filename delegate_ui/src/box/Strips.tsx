/** What must be seen over any page: a missing ballot, a device that would get none, a member whom the room waits for. */

import type { JSX } from "preact";
import { grouped } from "../../../hub/client/box/codes.ts";
import { Icon } from "../../../hub/client/parts/Icon.tsx";
import { Key } from "../../../hub/client/parts/Key.tsx";
import { type BoothProps, toKeys } from "./booth.ts";
import { callOf } from "./duty.ts";
import { isAlarming } from "./receipts.ts";
import { mishapText, sayBox } from "./words.ts";

export function BoxStrips(props: BoothProps): JSX.Element {
  return <><Missing {...props} /><Unready {...props} /><Called {...props} /></>;
}

function Missing({ booth: { voter } }: BoothProps): JSX.Element | null {
  const [finding, receipt] = [voter.receipts.finding.value, voter.receipts.current.value];
  if (receipt === undefined || !isAlarming(finding)) return null;
  return (
    <div class="strip loss" role="alert">
      <Icon name="danger" />
      <div><b>{sayBox(`booth.found.${finding}`)}.</b> <span>{sayBox("booth.complain", { tracker: grouped(receipt.tracker) })}</span></div>
    </div>
  );
}

/** Only once such a vote is in sight: most sittings hold none. */
function Unready({ tablet, booth: { voter, device } }: BoothProps): JSX.Element | null {
  const [why, { box, vote }] = [mishapText(voter.unready.value), tablet.live.parts];
  const near = (box.value?.sealing?.stage ?? "discharged") !== "discharged" || (vote.value?.verifiable && vote.value.stage === "prepared");
  if (why === undefined || !near) return null;
  return (
    <div class="strip loss" role="alert">
      <Icon name="danger" />
      <div><b>{sayBox("booth.unready")}</b> <span>{why}</span></div>
      <Key onPress={() => { device.tries.value += 1; }}>{sayBox("booth.retry")}</Key>
    </div>
  );
}

function Called({ tablet, booth: { keeper } }: BoothProps): JSX.Element | null {
  const [known, duty] = [keeper.known.value, keeper.duty.value];
  if (!known || !duty || !callOf(known) || tablet.view.value.is === "keys") return null;
  return (
    <div class="strip" role="alert">
      <Icon name="lock" />
      <div><b>{sayBox("booth.keys")}:</b> <span>{sayBox(`booth.duty.${duty}`)}</span></div>
      <Key onPress={() => toKeys(tablet)}>{sayBox("booth.go_on")}</Key>
    </div>
  );
}
