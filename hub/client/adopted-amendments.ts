/** The adopted amendments that a final vote includes, in the same words on every screen. */

import { text } from "./catalogue.ts";
import type { AmendmentShape, ProceedingsPart, VotePart } from "./protocol.ts";

export type Adopted = AmendmentShape & { readonly private?: boolean };

/** Those to all of the vote's drafts, or to the draft of one item. */
export function adoptedIn(
  proceedings: ProceedingsPart | undefined,
  vote: Pick<VotePart, "amendments">,
  item?: string,
): readonly Adopted[] {
  return (vote.amendments ?? []).flatMap((adopted) => {
    const amendment = proceedings?.amendments[adopted.id];
    return amendment && (item === undefined || amendment.item === item) ? [{ ...amendment, ...adopted }] : [];
  });
}

/** A public vote must not tell the hall what was adopted in a closed sitting. */
export function withPublicAmendments(vote: VotePart): VotePart {
  return vote.private || vote.amendments === undefined
    ? vote
    : { ...vote, amendments: vote.amendments.filter((adopted) => !adopted.private) };
}

/** "Kèm 2 sửa đổi đã thông qua"; empty without any. */
export function amendedNote({ length: count }: readonly Adopted[]): string {
  return count === 0 ? "" : text("words.with_amendments", { count });
}

export function amendmentLine(amendment: Adopted): { lead: string; text: string } {
  const lead = text(amendment.private ? "words.amended_in_private" : "words.amended");
  return { lead: [lead, amendment.place].filter(Boolean).join(" · "), text: amendment.text };
}
