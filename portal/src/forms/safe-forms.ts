// Protects every form of the portal. Without this script the server refuses a long text and shows it again.
import { watchLimits } from "../../../hub/client/forms/limits.ts";
import { guardSending, probe } from "../../../hub/client/forms/sending.ts";

watchLimits();
guardSending(async () => ((await probe("/robots.txt")) === undefined ? "offline" : undefined));
