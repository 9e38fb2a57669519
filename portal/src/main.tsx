/** The page on which anybody follows the sitting from home. */

import { render } from "preact";
import "../../hub/client/fonts.css";
import "../../hub/client/style/tokens.css";
import "../../hub/client/style/base.css";
import { dress, startingLanguage } from "../../hub/client/theme.ts";
import { startFeed } from "./feed.ts";
import { Following } from "./Following.tsx";
import "./following.css";

dress("desk", startingLanguage(document.documentElement.lang, "vi"));
render(<Following feed={startFeed()} />, document.getElementById("screen") ?? document.body);
