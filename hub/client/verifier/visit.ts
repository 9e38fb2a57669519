/** What the visitor has asked for last: by an address, or with a file. */

import { signal } from "@preact/signals";
import { type Address, checkAddress, verifyAddress } from "./address.ts";
import { Inquiry } from "./inquiry.ts";
import type { Question } from "./worker.ts";

export interface Visit {
  inquiry?: Inquiry;
  wrongAddress?: boolean;
  /** The visitor's own, from a tablet's address. */
  tracker?: string;
  fileName?: string;
}

export const visit = signal<Visit>({});
export const sought = signal("");

export function begin(next: Visit): void {
  visit.value.inquiry?.end();
  visit.value = next;
  sought.value = next.tracker ?? "";
  scrollTo(0, 0);
}

function following(address: Address, question: Question): Inquiry {
  const inquiry = new Inquiry(question);
  void inquiry.follow(address);
  return inquiry;
}

function forgetAddress(): void {
  history.replaceState(null, "", location.pathname);
}

export function readVerifyAddress(): void {
  const address = verifyAddress(location.hash);
  begin(address ? { inquiry: following(address, { election: address.election }), tracker: address.tracker } : { wrongAddress: location.hash !== "" });
}

/** The address tells a choice, so it is taken away before anything else happens. */
export function readCheckAddress(): void {
  const { hash } = location;
  forgetAddress();
  const spoiled = checkAddress(hash);
  begin(spoiled ? { inquiry: following(spoiled, { spoiled }) } : { wrongAddress: hash !== "" });
}

export function readFile(input: HTMLInputElement): void {
  const file = input.files?.[0];
  if (!file) return;
  const inquiry = new Inquiry();
  forgetAddress();
  begin({ inquiry, fileName: file.name });
  void inquiry.examine(file);
  input.value = ""; // or choosing the same file again would do nothing
}
