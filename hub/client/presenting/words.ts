/** The words of presenting, on desk, wall and tablet. */

import en from "../../catalogue/en/present.json" with { type: "json" };
import vi from "../../catalogue/vi/present.json" with { type: "json" };
import { catalogue } from "../catalogue.ts";

export const say = catalogue(vi, en);

/** A document's title, with its version once there is more than one. */
export function titleOf(title: string, number: number): string {
  return number > 1 ? say("present.versioned", { title, number }) : title;
}
