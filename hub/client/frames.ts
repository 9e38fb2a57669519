/** Encodes frames for the socket, and decodes its messages. */

import { inflateSync } from "fflate";
import type { FromHub, FromScreen } from "./protocol.ts";

const LONGEST_CHOICE = "against".length;

/** TLS hides a frame's text but not its length, so every choice is padded to the same. */
export function encodeFrame(frame: FromScreen): string {
  const text = JSON.stringify(frame);
  if (frame.say !== "ask" || !("choice" in frame.command)) return text;
  return text.padEnd(text.length + LONGEST_CHOICE - String(frame.command.choice).length);
}

/** Returns a decoder for one socket. It returns nothing while a compressed snapshot is incomplete. */
export function createDecoder(): (message: string | ArrayBuffer) => FromHub | undefined {
  let pieces: Uint8Array[] = [];
  return (message) => {
    if (typeof message === "string") return JSON.parse(message) as FromHub;
    pieces.push(new Uint8Array(message));
    if (message.byteLength > 0) return undefined;
    const whole = new Uint8Array(pieces.reduce((sum, piece) => sum + piece.length, 0));
    let offset = 0;
    for (const piece of pieces) {
      whole.set(piece, offset);
      offset += piece.length;
    }
    pieces = [];
    return JSON.parse(new TextDecoder().decode(inflateSync(whole))) as FromHub;
  };
}
