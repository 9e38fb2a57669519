/** Camera, microphone and loudspeaker: which is really used, whether it works, and the others to choose from. */

import type { ComponentChildren, JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import { Icon, type IconName } from "../parts/Icon.tsx";
import { Key } from "../parts/Key.tsx";
import { type Choice, type DeviceKind, SYSTEM } from "./device-list.ts";
import { deviceName, say, troubleWords } from "./device-words.ts";
import type { Devices } from "./devices.ts";
import type { Input } from "./input.ts";
import { hearMyself, playChime } from "./sound-check.ts";
import { Meter, SoundChoice } from "./Trying.tsx";

interface Props { devices: Devices }

/** `children` are further rows. */
export function DeviceMenu({ devices, children }: Props & { children?: ComponentChildren }): JSX.Element {
  return (
    <ul class="device-menu" aria-label={say("devices.menu")}>
      <Camera devices={devices} />
      <Microphone devices={devices} />
      <Loudspeaker devices={devices} />
      {children}
      {devices.sound.value !== "person" && <li><SoundChoice devices={devices} /></li>}
    </ul>
  );
}

interface Told { name: string; state: string; verdict?: "good" | "faulty" | undefined }

interface RowProps extends Told { icon: IconName; wide?: boolean; keys?: ComponentChildren; children?: ComponentChildren }

/** A longer name has no room beside two keys: they go below it. */
const SHORT_NAME = 24;
const isLong = (choice: Choice | undefined): boolean => (choice?.label.length ?? 0) > SHORT_NAME && choice?.id !== SYSTEM;

export function DeviceRow({ icon, name, state, verdict, wide, keys, children }: RowProps): JSX.Element {
  return (
    <li class={verdict} data-device={icon} data-long={wide || undefined}>
      <Icon name={icon} />
      <div class="device-name" role="status"><span>{name}</span> <small>{verdict === "good" && <Icon name="done" />}{state}</small></div>
      <div class="device-keys">{keys}</div>
      {children}
    </li>
  );
}

/** `open` is what is said of a device that is open. */
function told(input: Input, open: Omit<Told, "name">): Told {
  const name = deviceName(input.kind, input.current.value);
  if (input.track.value) return { name, ...open };
  if (input.trouble.value === undefined) return { name, state: say(input.wanted.value ? "devices.opening" : "devices.off") };
  const { what, cure } = troubleWords(input.kind, input.trouble.value);
  return { name: what, state: cure, verdict: "faulty" };
}

function Camera({ devices }: Props): JSX.Element {
  const { key, list } = useChoices(devices, "camera");
  const { camera } = devices;
  const state = told(camera, camera.stalled.value ? { state: say("devices.stalled"), verdict: "faulty" } : { state: say("devices.sees"), verdict: "good" });
  return <DeviceRow icon="camera" {...state} keys={retryKey(camera) ?? key}>{list}</DeviceRow>;
}

function hearing({ meter, sound }: Devices): Omit<Told, "name"> {
  if (meter.silent.value) return { state: say(sound.value === "mixer" ? "devices.silent_mixer" : "devices.silent"), verdict: "faulty" };
  return meter.hears.value ? { state: say("devices.hears"), verdict: "good" } : { state: say("devices.say_something") };
}

function Microphone({ devices }: Props): JSX.Element {
  const { key, list } = useChoices(devices, "microphone");
  const [stage, setStage] = useState<"speak" | "play" | undefined>(undefined);
  const { microphone } = devices;
  const [track, spare] = [microphone.track.value, devices.spare.value];
  const compares = list !== undefined || devices.meter.silent.value;
  useEffect(() => (compares ? devices.spares.compare() : undefined), [compares]);
  const test = track && <Key onPress={() => { if (!stage) void hearMyself(track, setStage); }}>{say("devices.test")}</Key>;
  return (
    <DeviceRow icon="microphone" wide={isLong(microphone.current.value)} {...told(microphone, stage ? { state: say(`devices.test_${stage}`) } : hearing(devices))} keys={retryKey(microphone) ?? <>{test}{key}</>}>
      {track && <Meter devices={devices} />}
      {list ?? (spare && <Key onPress={() => void devices.choose("microphone", spare.id)}>{say("devices.use_spare", { name: deviceName("microphone", spare) })}</Key>)}
    </DeviceRow>
  );
}

function Loudspeaker({ devices }: Props): JSX.Element {
  const { key, list } = useChoices(devices, "loudspeaker");
  const [stage, setStage] = useState<"untried" | "plays" | "played">("untried");
  useEffect(() => void devices.loudspeaker.refresh(), []);
  const current = devices.loudspeaker.current.value;
  const test = (): void => {
    if (stage === "plays") return;
    setStage("plays");
    void playChime().finally(() => setStage("played"));
  };
  const name = current ? deviceName("loudspeaker", current) : say("devices.system.loudspeaker");
  return <DeviceRow icon="loudspeaker" wide={isLong(current)} name={name} state={say(`devices.chime_${stage}`)} keys={<><Key onPress={test}>{say("devices.chime")}</Key>{key}</>}>{list}</DeviceRow>;
}

function retryKey(input: Input): JSX.Element | undefined {
  const trouble = input.trouble.value;
  return trouble && trouble !== "insecure" ? <Key onPress={() => input.retry()}>{say("devices.retry")}</Key> : undefined;
}

/** The key that unfolds the devices of a kind, and their list; the key stays when the device changes, and keeps the focus. */
function useChoices(devices: Devices, kind: DeviceKind): { key?: JSX.Element; list?: JSX.Element | undefined } {
  const [open, setOpen] = useState(false);
  const unused = kind !== "loudspeaker" && (!devices[kind].wanted.value || devices[kind].trouble.value !== undefined);
  if (unused || devices[kind].choices.value.length === 0) return {};
  const label = `${say("devices.change")} ${say(`devices.kind.${kind}`).toLowerCase()}`;
  return {
    key: <button type="button" class="key" aria-label={label} aria-expanded={open} onClick={() => setOpen(!open)}>{say("devices.change")}</button>,
    list: open ? <Choices devices={devices} kind={kind} /> : undefined,
  };
}

function Choices({ devices, kind }: Props & { kind: DeviceKind }): JSX.Element {
  const { choices, current } = devices[kind];
  return (
    <div class="device-choices" role="group" aria-label={say(`devices.kind.${kind}`)}>
      {choices.value.map((choice) => {
        const used = choice.id === current.value?.id;
        const level = kind === "microphone" ? devices.spares.levels.value.get(choice.id) : undefined;
        return (
          <div key={choice.id}>
            <Key pressed={used} onPress={() => void devices.choose(kind, choice.id)}>{deviceName(kind, choice)}{used && <Icon name="done" />}</Key>
            {level && <Meter devices={level} label={deviceName(kind, choice)} />}
          </div>
        );
      })}
      {choices.value.length === 1 && <small>{say("devices.only_one")}</small>}
    </div>
  );
}
