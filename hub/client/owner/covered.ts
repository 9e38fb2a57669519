/** Tells whether the page is covered. The document holds the answer, because several bundles ask. */

export const COVER_ID = "owner-cover";
export const UNCOVERED = "uncovered";

export function isCovered(): boolean {
  return document.body.id === COVER_ID;
}

/** Resolves once the page is in the document, where its scripts expect it. */
export function uncovered(): Promise<void> {
  return new Promise((resolve) => {
    const resume = (): void => {
      resolve();
    };
    if (isCovered()) addEventListener(UNCOVERED, resume, { once: true });
    else resume();
  });
}
