/** Runs the verifier beside the page, which would otherwise freeze for as long as a large box takes. */

import { type Box, type Report, checkSpoiled, verify } from "../../verifiable/verify.mjs";
import type { Spoiled } from "./address.ts";

export interface Question { election?: string; spoiled?: Spoiled }
export type Progress = { done: number; all: number };
export type Answer = Progress | Report;

const boxes = new Map<string, Box>();
const answer = (said: Answer): void => postMessage(said);

onmessage = ({ data: { file, spoiled, ...options } }: MessageEvent<Question & { file: Uint8Array }>) =>
  answer(spoiled ? checkSpoiled(file, spoiled) : verify(file, { ...options, boxes, progress: (done, all) => answer({ done, all }) }));
