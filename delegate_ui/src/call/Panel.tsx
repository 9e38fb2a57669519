/** The people of a call, and what its moderators can do. */

import type { JSX } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { fetchPatiently } from "../../../hub/client/patience.ts";
import { DeviceMenu } from "../../../hub/client/media/DeviceMenu.tsx";
import { Dialog } from "../../../hub/client/parts/Dialog.tsx";
import { Key } from "../../../hub/client/parts/Key.tsx";
import type { Caller } from "../../../hub/client/protocol.ts";
import type { Call } from "./call.ts";
import { say } from "./words.ts";

interface Props {
  call: Call;
}

export function Panel({ call }: Props): JSX.Element {
  const { live } = call;
  const moderates = live.allowed("AnswerGuest");
  const outside = call.guests.value.filter(([id, { stage }]) => stage !== "waiting" && !call.part.value?.callers[id]);
  const [devices, showDevices] = useState(false);
  return (
    <section class="call-panel" aria-label={say("call.more")}>
      {moderates && <GuestLink call={call} />}
      <h2>
        {say("call.more")} · {call.callers.value.length}
      </h2>
      <ul>
        {call.callers.value.map(([person, caller]) => (
          <li key={person} class="call-row">
            <span>{call.nameOf(person)}</span>
            {moderates && person !== call.person.value && <Moderation call={call} person={person} caller={caller} />}
          </li>
        ))}
      </ul>
      {outside.length > 0 && <h2>{say("call.other_guests")}</h2>}
      {outside.map(([guest, { name, stage }]) => (
        <p key={guest} class="call-row">
          <span>{name}</span>
          <Key onPress={() => void call.ask({ do: "AnswerGuest", guest, admit: stage !== "admitted" })}>
            {say(stage === "admitted" ? "call.remove" : "call.admit")}
          </Key>
        </p>
      ))}
      {moderates && <ScreenLink call={call} screen="desk" />}
      {live.allowed("AskToSpeak") && <ScreenLink call={call} screen="tablet" />}
      {call.inside.value && (
        <Key icon="sliders" pressed={devices} onPress={() => showDevices(!devices)}>
          {say("call.devices")}
        </Key>
      )}
      {call.inside.value && devices && <DeviceMenu devices={call.devices} />}
      {live.allowed("RecordCall") && <ChairKeys call={call} />}
      <a class="key plain" href="/help/online" target="_blank" rel="noopener">
        {say("call.help")}
      </a>
    </section>
  );
}

/** Opens in another tab, so that the call goes on. */
export function ScreenLink({ call, screen }: Props & { screen: "desk" | "tablet" }): JSX.Element {
  return (
    <a class="key" href={`/${screen}?session=${call.session}`} target={`${screen}-${call.session}`}>
      {say(`call.${screen}`)}
    </a>
  );
}

export function Waiting({ call }: Props): JSX.Element {
  const rows = call.waiting.value.map(([guest, { name }]) => (
    <p key={guest}>
      <b>{say("call.asks", { name })}</b>
      <Key icon="done" onPress={() => void call.ask({ do: "AnswerGuest", guest, admit: true })}>
        {say("call.admit")}
      </Key>
      <Key danger onPress={() => void call.ask({ do: "AnswerGuest", guest, admit: false })}>
        {say("call.refuse")}
      </Key>
    </p>
  ));
  return <>{rows}</>;
}

function Moderation({ call, person, caller }: Props & { person: string; caller: Caller }): JSX.Element {
  const remove = (): void =>
    void call.ask(caller.guest ? { do: "AnswerGuest", guest: person, admit: false } : { do: "LeaveCall", person });
  return (
    <>
      {Boolean(caller.hand) && (
        <Key
          icon="hand"
          look="bare"
          label={`${say("call.lower")}: ${caller.name}`}
          onPress={() => void call.ask({ do: "ChangeCaller", person, hand: false })}
        />
      )}
      {caller.sharing && (
        <Key
          icon="screen"
          look="bare"
          label={`${say("call.unshare")}: ${caller.name}`}
          onPress={() => void call.ask({ do: "ChangeCaller", person, sharing: false })}
        />
      )}
      {!caller.muted && (
        <Key
          icon="microphone"
          look="bare"
          label={`${say("call.mute")}: ${caller.name}`}
          onPress={() => void call.ask({ do: "ChangeCaller", person, muted: true })}
        />
      )}
      <Key danger label={`${say("call.remove")}: ${caller.name}`} onPress={remove}>
        {say("call.remove")}
      </Key>
    </>
  );
}

function GuestLink({ call }: Props): JSX.Element {
  const field = useRef<HTMLInputElement>(null);
  const [link, setLink] = useState("");
  const [copied, setCopied] = useState<string>();
  useEffect(() => {
    const request = new AbortController();
    setLink("");
    fetchPatiently(`/call/${call.session}/link`, { signal: request.signal, redirect: "error" })
      .then((answer) => (answer.status === 200 ? answer.text() : ""))
      .then(setLink, () => undefined); // asked again when the socket is back
    return () => request.abort();
  }, [call.part.value?.link, call.live.link.value.open]);
  const copy = (): void => {
    field.current?.select(); // to copy by hand where the browser refuses
    navigator.clipboard?.writeText(link).then(
      () => setCopied(link),
      () => undefined,
    );
  };
  return (
    <>
      <label>
        <b>{say("call.link")}</b>
        <input ref={field} readOnly value={link} />
      </label>
      <div class="call-row">
        <Key onPress={copy}>{say(copied === link ? "call.copied" : "call.copy")}</Key>
        <Key look="plain" onPress={() => void call.ask({ do: "RenewGuestLink" })}>
          {say("call.renew")}
        </Key>
      </div>
    </>
  );
}

function ChairKeys({ call }: Props): JSX.Element {
  const [ending, setEnding] = useState(false);
  const recording = call.part.value?.recording === true;
  const end = (): void => {
    setEnding(false);
    void call.ask({ do: "EndCall" });
  };
  return (
    <>
      <Key onPress={() => void call.ask({ do: "RecordCall", on: !recording })}>
        {say(recording ? "call.unrecord" : "call.record")}
      </Key>
      {call.live.parts.session.value?.stage === "open" && (
        <Key danger onPress={() => setEnding(true)}>
          {say("call.end")}
        </Key>
      )}
      {ending && (
        <Dialog
          title={`${say("call.end")}?`}
          consequence={say("call.end_hint")}
          danger={say("call.end")}
          safe={say("call.stay")}
          onDanger={end}
          onSafe={() => setEnding(false)}
        />
      )}
    </>
  );
}
