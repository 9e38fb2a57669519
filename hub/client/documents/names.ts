/** What a document is called, alike on tablet, desk and wall. The papers of one item often share their title. */

import type { DocumentFacts } from "./shelf.ts";
import { isWord, say } from "./words.ts";

/** "Tờ trình 412/TTr-UBND, lần 2"; a document of no kind goes by its title. The first version that readers got has no number. */
export function nameOf({ kind, number, title, first }: DocumentFacts, version: number): string {
  const key = `reader.kind_${kind}`;
  const name = isWord(key) ? `${say(key)} ${number}`.trim() : title;
  return version > (first ?? 1) ? say("reader.name_version", { name, number: version }) : name;
}

/** The title, unless the name or the `heading` that stands over it says the same. */
export function subjectOf(document: DocumentFacts, heading = ""): string | undefined {
  const title = document.title.toLowerCase();
  return nameOf(document, 1).toLowerCase().startsWith(title) || heading.toLowerCase().includes(title) ? undefined : document.title;
}

/** For one line that may be cut short: what tells it from its neighbours comes first. */
export function fullNameOf(document: DocumentFacts, version: number): string {
  return [nameOf(document, version), subjectOf(document)].filter(Boolean).join(" · ");
}

/** For a sentence: Tờ trình 412/TTr-UBND “Về học phí”. Papers of one item often share their title. */
export function citedNameOf(document: DocumentFacts): string {
  const name = nameOf(document, 1);
  if (name === document.title) return `“${name}”`;
  return subjectOf(document) === undefined ? name : `${name} “${document.title}”`;
}
