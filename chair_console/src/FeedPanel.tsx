/** For the technician in the hall: which camera and which sound those afar get of it, and whether they do. */

import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { Film } from "../../hub/client/media/Film.tsx";
import { DeviceMenu } from "../../hub/client/media/DeviceMenu.tsx";
import { DeviceNotice } from "../../hub/client/media/DeviceNotice.tsx";
import { askForScreen, canShare } from "../../hub/client/media/sharing.ts";
import { say } from "../../hub/client/media/words.ts";
import { Icon } from "../../hub/client/parts/Icon.tsx";
import { Key } from "../../hub/client/parts/Key.tsx";
import type { Desk } from "./desk.ts";
import { feedStatus } from "./feed-status.ts";
import type { Feed } from "./feed.ts";
import { Side } from "./Side.tsx";

export function FeedPanel({ desk }: { desk: Desk }): JSX.Element {
  const { feed } = desk;
  const { devices } = feed;
  useEffect(() => {
    feed.trying.value = true;
    return () => { feed.trying.value = false; };
  }, [feed]);
  const sending = feed.sending.value;
  const { icon, text } = feedStatus(feed, desk.facts.value);
  return (
    <Side
      desk={desk} class="feed" title={say("hybrid.feed")}
      foot={(
        <>
          <Sharing feed={feed} />
          {sending
            ? <Key icon="close" onPress={feed.end}>{say("hybrid.feed_end")}</Key>
            : <Key icon="play" onPress={feed.begin}>{say("hybrid.feed_begin")}</Key>}
        </>
      )}
    >
      <div class="rows" tabIndex={0}>
        <p class="stands" role="status"><Icon name={icon} /><b>{text}</b></p>
        <DeviceNotice devices={devices} />
        {devices.camera.track.value && <Film stream={devices.stream.value} label={say("hybrid.feed_picture")} muted />}
        <DeviceMenu devices={devices} />
      </div>
    </Side>
  );
}

/** What whoever has the floor in the hall shows there, for those afar. */
function Sharing({ feed }: { feed: Feed }): JSX.Element | null {
  const { sender } = feed;
  if (sender.shared.value) return <Key icon="close" onPress={() => void sender.share(undefined)}>{say("hybrid.share_end")}</Key>;
  if (!sender.mayShare.value || !canShare()) return null;
  return <Key icon="screen" onPress={() => void askForScreen().then((screen) => screen && sender.share(screen))}>{say("hybrid.share")}</Key>;
}
