/** The words of the reader and of a page. */

import en from "../../catalogue/en/reader.json" with { type: "json" };
import vi from "../../catalogue/vi/reader.json" with { type: "json" };
import { catalogue } from "../catalogue.ts";

export const say = catalogue(vi, en);
export const isWord = (key: string): key is keyof typeof vi => key in vi;
