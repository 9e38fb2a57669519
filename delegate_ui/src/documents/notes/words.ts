/** The words of a person's notes on the tablet. */

import en from "../../../../hub/catalogue/en/notebook.json" with { type: "json" };
import vi from "../../../../hub/catalogue/vi/notebook.json" with { type: "json" };
import { catalogue } from "../../../../hub/client/catalogue.ts";

export const say = catalogue(vi, en);
