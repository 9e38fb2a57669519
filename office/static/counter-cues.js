// Finds the words of an emergency, a complaint or a denunciation without asking the hub.
// It reads as `Said` in petitions/triage/phrases.py does, so that the slip's deadline is the hub's.

const { cues, spellings, numbers } = JSON.parse(document.getElementById("cues").textContent);
const SPELT = new RegExp(`(?:${Object.keys(spellings).join("|")})$`);

export function warningsIn(said) {
  const typed = said.normalize("NFC").toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
  const words = typed.map((word) => word.replace(SPELT, (found) => spellings[found]));
  // Marks count where the text has them throughout.
  const bare = 3 * words.filter((word) => /\W/.test(word)).length < words.length;
  const stands = ([marked, plain], at) => marked.every((word, nth) => words[at + nth] === word || (bare && words[at + nth] === plain[nth]));
  return cues.filter((cue) => words.some((_, at) => stands(cue, at))).map(([, , meaning]) => meaning);
}

export const isEmergency = (warnings) => warnings.some((one) => numbers.includes(one));
