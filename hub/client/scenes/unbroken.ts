/** Vietnamese puts spaces inside its words: a line of the wall ends between words, not in "Môi trường". */

import { COMPOUNDS } from "./compounds.ts";
import { together } from "./facts.ts";

const NO_BREAK = "\u00a0";
const NAME = /^\p{Lu}\p{Ll}+ \p{Lu}\p{Ll}+$/u;

/** Joins the syllables of known words, then those of names, in pairs only: no run gets too long for a line. */
export function unbroken(text: string): string {
  // Syllables stand at the odd places, and what is between them at the even ones.
  const pieces = together(text).split(/([\p{L}\p{M}]+)/u);
  const join = (belongs: (pair: string) => boolean): void => {
    for (let at = 2; at < pieces.length - 1; at += 2) {
      const free = pieces[at] === " " && pieces[at - 2] !== NO_BREAK && pieces[at + 2] !== NO_BREAK;
      if (free && belongs(`${pieces[at - 1]} ${pieces[at + 1]}`.normalize())) pieces[at] = NO_BREAK;
    }
  };
  join((pair) => COMPOUNDS.has(pair.toLowerCase()));
  join((pair) => NAME.test(pair));
  return pieces.join("");
}
