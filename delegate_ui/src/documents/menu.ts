/** What an open document adds to the list behind ⋯. */

import { say } from "../../../hub/client/documents/words.ts";
import { type MenuAct, grouped } from "../../../hub/client/parts/Menu.tsx";
import { chooseTheme, theme } from "../../../hub/client/theme.ts";
import { abreast, isReflowed, mayReflow, phone, showLargeText, sideBySide, wide } from "./layout.ts";
import type { Reader } from "./reader.ts";
import { toggleContents } from "./Toolbar.tsx";
import { toolsOf } from "./tools.ts";

export function readerActs(reader: Reader): MenuAct[] {
  if (reader.version.value === undefined || reader.searching.value) return [];
  const acts: (MenuAct | false | undefined)[] = [
    phone.value && {
      id: "contents",
      icon: "agenda",
      label: say("reader.contents"),
      group: say("reader.menu_documents"),
      onAct: () => toggleContents(reader),
    },
    ...reader.plugins.value.map((plugin) => plugin.act?.()),
    { id: "aloud", icon: "loudspeaker", label: say("reader.aloud"), onAct: toolsOf(reader).aloud.begin },
    ...viewActs(reader),
    ...grouped(say("reader.menu_versions"), versionActs(reader)),
  ];
  return acts.filter((act): act is MenuAct => Boolean(act));
}

function viewActs(reader: Reader): (MenuAct | false)[] {
  const [night, two, reflowed] = [theme.value === "dark", abreast.value === 2, isReflowed(reader)];
  const layPages = (): void => {
    sideBySide.value = two ? "off" : "on";
  };
  return [
    !reflowed &&
      mayReflow(reader) && { id: "large", icon: "plus", label: say("reader.large_text"), onAct: showLargeText },
    !reflowed &&
      reader.zoom.value !== 1 && { id: "fit", icon: "expand", label: say("reader.fit"), onAct: () => reader.zoomTo(1) },
    !reflowed &&
      wide.value && {
        id: "pages",
        group: say("reader.menu_view"),
        icon: "grid",
        label: say(two ? "reader.one_page" : "reader.two_pages"),
        onAct: layPages,
      },
    {
      id: "night",
      group: say("reader.menu_view"),
      icon: "night",
      label: say(night ? "reader.day" : "reader.night"),
      onAct: () => chooseTheme(night ? "light" : "dark"),
    },
  ];
}

function versionActs(reader: Reader): MenuAct[] {
  const others = reader.document.value?.versions.filter(({ id }) => id !== reader.version.value?.id) ?? [];
  others.reverse();
  return others.map(({ id, number }) => ({
    id: `version_${id}`,
    icon: "page",
    label: say("reader.open_version", { number }),
    onAct: () => reader.open(id),
  }));
}
