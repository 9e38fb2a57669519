/** Starts /verify or /check, on any phone and without a sign-in. */

import { render } from "preact";
import "../fonts.css";
import "../style/tokens.css";
import "../style/base.css";
import "../style/icon.css";
import "../style/key.css";
import { dress, startingLanguage } from "../theme.ts";
import { Check } from "./Check.tsx";
import { Verify } from "./Verify.tsx";
import "./verifier.css";
import { begin, readCheckAddress, readVerifyAddress } from "./visit.ts";

const checking = document.body.dataset.screen === "check";
const readAddress = checking ? readCheckAddress : readVerifyAddress;

readAddress();
// A second scan opens in the same tab, without loading the page again.
addEventListener("hashchange", readAddress);
// Browsers keep a page that was left, and Back would show its choice to the next person.
if (checking) addEventListener("pagehide", () => begin({}));
dress("desk", startingLanguage(document.documentElement.lang, "vi"));
render(checking ? <Check /> : <Verify />, document.getElementById("screen") ?? document.body);
