/** Put before every screen by the build: a browser that has no `:has()` is taught it. */

import teachHas from "css-has-pseudo/browser";

if (!CSS.supports("selector(:has(a))")) teachHas(document);
