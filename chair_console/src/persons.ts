/** A list of persons as it is typed or pasted: one a line, name, posts and reason parted by semicolons. */

import { forRecord } from "../../hub/client/catalogue.ts";
import { fold, parted } from "../../hub/client/names.ts";
import type { Excluded, ItemShape, PeoplePart, PersonShape, SheetLine } from "../../hub/client/protocol.ts";
import { sayBallot } from "../../hub/client/sheet-words.ts";

function lines(text: string): readonly (readonly string[])[] {
  return text.split("\n").map((line) => line.split(/[;\t|]/u).map((part) => part.trim())).filter(([name]) => name !== undefined && name !== "");
}

const tidy = (name: string): string => name.normalize().replaceAll(/\s+/gu, " ");

/**
 * The only person of the session whom a name can mean, in any capitals. All in small letters, it may also lack its marks;
 * "Phan Thanh Long" may be somebody else than "Phan Thành Long".
 */
function known(people: PeoplePart | undefined, name: string): PersonShape | undefined {
  const typed = tidy(name);
  const found = Object.values(people?.people ?? {}).filter((one) => tidy(one.name).toLowerCase() === typed.toLowerCase() || fold(one.name) === typed);
  return found.length === 1 ? found[0] : undefined;
}

export interface Meant { readonly typed: string; readonly name: string; readonly text: string }

/**
 * Where a typed name is that of several people, or differs from one only in its marks: each of them, with the text in which the first such name means them.
 * `others` are the names of which it was said that they mean nobody of the session.
 */
export function meant(text: string, people: PeoplePart | undefined, others: readonly string[] = []): readonly Meant[] {
  const names = Object.values(people?.people ?? {}).map(({ name }) => ({ name, folded: fold(parted(name)[0]) }));
  const rows = text.split("\n");
  return rows.map((row, at) => {
    const typed = lines(row)[0]?.[0] ?? "";
    if (others.includes(typed) || known(people, typed)) return [];
    const chosen = (name: string): string => rows.map((one, place) => (place === at ? one.replace(typed, () => name) : one)).join("\n");
    return names.filter(({ folded }) => folded === fold(tidy(typed))).map(({ name }) => ({ typed, name, text: chosen(name) }));
  }).find((some) => some.length > 0) ?? [];
}

export function personsIn(text: string, people: PeoplePart | undefined): readonly SheetLine[] {
  return lines(text).map(([name = "", ...posts]) => {
    const person = known(people, name);
    return { name: person?.name ?? name, posts: posts.join("; "), ...(person && { person: person.id }) };
  });
}

/** The last part is the reason, whatever stands before it are posts. */
export function excludedIn(text: string): readonly Excluded[] {
  return lines(text).map(([name = "", ...rest]) => ({ name, posts: rest.slice(0, -1).join("; "), reason: rest.at(-1) ?? "" }));
}

/** The first who stands there twice, with the same posts. */
export function twice(persons: readonly { readonly name: string; readonly posts?: string }[]): string | undefined {
  const seen = new Set<string>();
  return persons.find(({ name, posts = "" }) => {
    const key = `${name}\n${posts}`.toLocaleLowerCase("vi").replaceAll(/[^\S\n]+/gu, " ");
    return seen.has(key) || !seen.add(key);
  })?.name;
}

/** What a ballot of confidence is called at first: as the item, only where the item is this very ballot. */
export function usualTitle(kind: "confidence_rating" | "confidence_vote", item: ItemShape | undefined): string {
  const title = item?.kind === "personnel" || item?.kind === "vote" ? item.title : "";
  const words = kind === "confidence_rating" ? "lay phieu tin nhiem" : "bo phieu tin nhiem";
  return fold(title).includes(words) ? title : forRecord(() => sayBallot(`ballots.kind.${kind}`));
}
