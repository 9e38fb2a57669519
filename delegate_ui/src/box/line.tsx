/** What the desk edge says of my verifiable ballot after the close; a long result cannot push it out of sight there. */

import type { JSX } from "preact";
import type { Tablet } from "../tablet.ts";
import { Sentence } from "../VoteCover.tsx";
import { pollOf } from "./device.ts";
import { sayBox, trackerText } from "./words.ts";

/** Nothing where the ballot's usual sentence says it all. */
export function boxLine({ live, booth }: Tablet): JSX.Element | undefined {
  if (pollOf(live)?.box.unissued.includes(live.parts.own.value?.person ?? "")) return <b>{sayBox("booth.bar.unissued")}</b>;
  const receipts = booth.value?.voter.receipts;
  const [receipt, finding] = [receipts?.current.value, receipts?.finding.value];
  if (receipt === undefined || finding === undefined || finding === "acknowledged") return undefined;
  const bad = finding !== "listed";
  return <Sentence icon={bad ? "danger" : "done"} bad={bad} bold={sayBox(`booth.found.${finding}`)} hint={trackerText(receipt.tracker)} />;
}
