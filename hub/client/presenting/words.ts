/** The words of presenting, on desk, wall and tablet. */

import en from "../../catalogue/en/present.json" with { type: "json" };
import vi from "../../catalogue/vi/present.json" with { type: "json" };
import { catalogue } from "../catalogue.ts";

export const say = catalogue(vi, en);
