/** The words of verifiable votes on a tablet. */

import en from "../../../hub/catalogue/en/booth.json" with { type: "json" };
import vi from "../../../hub/catalogue/vi/booth.json" with { type: "json" };
import { grouped } from "../../../hub/client/box/codes.ts";
import { catalogue } from "../../../hub/client/catalogue.ts";
import type { VoteBoxShape } from "../../../hub/client/protocol.ts";
import { outcomeText } from "../words.ts";
import type { Mishap } from "./device.ts";

export const sayBox = catalogue(vi, en);

export const trackerText = (tracker: string): string => `${sayBox("booth.tracker")}: ${grouped(tracker)}`;

export function mishapText(mishap: Mishap | undefined): string | undefined {
  return mishap === "storage" ? sayBox("booth.storage") : mishap && outcomeText(mishap);
}

export function waitText({ wait, missing }: VoteBoxShape): string | undefined {
  return wait && missing > 0 ? sayBox(`booth.wait.${wait}`, { missing }) : undefined;
}
