/** The pages' own words, and those that they share with the verifier's command line. */

import en from "../../catalogue/en/verifier.json" with { type: "json" };
import vi from "../../catalogue/vi/verifier.json" with { type: "json" };
import { type Say, speaking } from "../../verifiable/verify.mjs";
import { catalogue } from "../catalogue.ts";
import { language } from "../theme.ts";

export const t = catalogue(vi, en);
export const say: Say = (word, values) => speaking(language.value)(word, values);
