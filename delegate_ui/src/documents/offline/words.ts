/** The words about documents kept on the device. */

import en from "../../../../hub/catalogue/en/offline.json" with { type: "json" };
import vi from "../../../../hub/catalogue/vi/offline.json" with { type: "json" };
import { catalogue } from "../../../../hub/client/catalogue.ts";

export const say = catalogue(vi, en);
