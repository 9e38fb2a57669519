/** Who has the floor, on which clock, and the keys for it. */

import type { JSX } from "preact";
import { isUnbegun, speechLeft, stillWord } from "../../hub/client/figures.ts";
import { moment } from "../../hub/client/format.ts";
import { DrumClock } from "../../hub/client/parts/DrumClock.tsx";
import { Icon } from "../../hub/client/parts/Icon.tsx";
import { DangerKey, Key } from "../../hub/client/parts/Key.tsx";
import type { SpeechShape } from "../../hub/client/protocol.ts";
import { heard } from "../../hub/client/questioning.ts";
import { Verdict } from "./Audibility.tsx";
import type { Desk } from "./desk.ts";
import { type Facts, MINUTE, groupOf, isExcluded, nameOf, seatOf } from "./facts.ts";
import { isFault, placeOf, roomOf, speakerAfar } from "./hearing.ts";
import { hasRemote } from "./room.ts";
import { offWhileStale } from "./why-not.ts";
import { joined, say } from "./words.ts";

export function Speaking({ desk }: { desk: Desk }): JSX.Element | null {
  const f = desk.facts.value;
  const speech = f.floor?.speech;
  if (speech === undefined) return null;
  const afar = speakerAfar(f);
  const invited = afar?.state === "called" || afar?.state === "left" || isFault(afar);
  const excluded = isExcluded(f, `person/${speech.person}`);
  return (
    <div class="now">
      <Clock desk={desk} speech={speech} />
      <div>
        <div class="say">
          <span>{joined([invited || excluded ? ["desk.voice.invited"] : [`desk.speaks.${speech.kind}`, { attempt: speech.attempt }], afar ? placeOf(f, afar) : ""])}</span>
          {excluded && <span class="live"><Icon name="lock" />{say("desk.shut_out")}</span>}
          {!afar && !excluded && hasRemote(f) && <MicrophoneCut f={f} speech={speech} />}
        </div>
        <div class="name serif">{nameOf(f, speech.person)}</div>
        {(!afar || f.floor?.interrupted) && <div class="sub">{about(f, speech)}</div>}
        {heard(f.questioning, speech) && <div class="sub question">{questionWords(f, speech)}</div>}
        {afar ? <Verdict desk={desk} speaker={afar} /> : <Missing f={f} speech={speech} />}
        <Controls desk={desk} speech={speech} />
      </div>
    </div>
  );
}

/** Where the hub gives no verdict, as in a group's room, the chair still learns that nothing comes. */
function Missing({ f, speech: { person } }: { f: Facts; speech: SpeechShape }): JSX.Element | null {
  const frozen = f.link?.frozen ?? [];
  if (!frozen.includes(`person/${person}`) && !frozen.includes(`room/${roomOf(f, person)}`)) return null;
  return <b class="audible fault" role="alert"><Icon name="lost" />{say("desk.afar_missing")}</b>;
}

function about(f: Facts, speech: SpeechShape): string {
  const seat = seatOf(f, speech.person);
  const interrupted = f.floor?.interrupted;
  const room = f.session?.rooms[roomOf(f, speech.person)];
  const place = room?.kind === "remote" ? room.name : seat ? say("desk.seat", { seat }) : "";
  const facts = [groupOf(f, speech.person), place, interrupted ? say("desk.interrupts", { name: nameOf(f, interrupted.person) }) : ""];
  return facts.filter(Boolean).join(" · ");
}

/** Whom the question is to, or whose it is, and what about. */
function questionWords(f: Facts, speech: SpeechShape): string {
  const question = heard(f.questioning, speech);
  const answers = speech.kind === "answer";
  const name = nameOf(f, answers ? question?.person : question?.to);
  // The group's title stands above already.
  if (!question?.topic) return say(answers ? "desk.answers_whom" : "desk.asks_whom", { name });
  return say(answers ? "desk.answers_about" : "desk.asks_about", { name, topic: question.topic });
}

function Clock({ desk, speech }: { desk: Desk; speech: SpeechShape }): JSX.Element {
  const { fresh } = desk.facts.value;
  const heardAt = desk.live.link.value.heardAt ?? desk.facts.value.now;
  const running = speech.ends_at !== undefined;
  // Without the hub the clock stands as it was last known, and says when that was.
  const at = (): number => (fresh ? desk.live.now.value : heardAt);
  const minutes = say("words.clock_within_minutes", { minutes: Math.round(speech.allowed / MINUTE) });
  const note = !fresh
    ? say("words.clock_as_of", { time: moment(heardAt / 1000) })
    : speech.auto_paused && !isUnbegun(speech) ? say("desk.voice.auto_paused")
    : !running ? say(stillWord(speech))
    : speechLeft(speech, at()) > 0 ? minutes : say("words.clock_over");
  return (
    <DrumClock
      times="speech" size={11.25} figure={2.75} note={note} total={speech.allowed / 1000}
      state={running && fresh ? "running" : "paused"}
      remaining={() => speechLeft(speech, at())}
    />
  );
}

function MicrophoneCut({ f, speech }: { f: Facts; speech: SpeechShape }): JSX.Element | null {
  if (f.floor?.microphones.open.includes(speech.person)) return null;
  return <span class="live"><Icon name="mute" />{say("desk.microphone_cut")}</span>;
}

function Controls({ desk, speech }: { desk: Desk; speech: SpeechShape }): JSX.Element {
  const f = desk.facts.value;
  const off = offWhileStale(desk);
  const running = speech.ends_at !== undefined;
  const open = f.floor?.microphones.open.includes(speech.person);
  return (
    <div class="ctl">
      {f.may("PauseClock") && (
        <Key {...off} icon={running ? "pause" : "play"} class="clock-key" shortcut="Space" onPress={() => desk.run({ command: { do: running ? "PauseClock" : "ResumeClock", speech: speech.id } })}>
          {say(running ? "words.pause_clock" : isUnbegun(speech) ? "words.start_clock" : "words.resume_clock")}
        </Key>
      )}
      {f.may("ExtendSpeech") && (
        <Key {...off} icon="plus" shortcut="+" onPress={() => desk.run({ command: { do: "ExtendSpeech", speech: speech.id } })}>
          {say("words.one_minute")}
        </Key>
      )}
      {speech.kind === "answer" && f.may("CapturePromise") && (
        <Key {...off} icon="page" onPress={() => desk.run({ open: { is: "promise", answer: speech.id, saidAt: desk.live.hubNow() } })}>{say("desk.capture_promise")}</Key>
      )}
      {speech.kind === "answer" && speech.question !== undefined && f.may("DeferAnswer") && (
        <Key {...off} icon="clock" onPress={() => desk.run({ open: { is: "defer", question: speech.question ?? "" } })}>{say("desk.in_writing_key")}</Key>
      )}
      <span class="gap" />
      {f.may("CutMicrophone") && hasRemote(f) && (open
        ? <DangerKey {...off} icon="mute" shortcut="M" onPress={() => desk.run({ command: { do: "CutMicrophone", person: speech.person } })}>{say("words.cut_microphone")}</DangerKey>
        : <Key {...off} icon="microphone" onPress={() => desk.run({ command: { do: "ApproveMicrophone", person: speech.person } })}>{say("desk.open_microphone")}</Key>)}
    </div>
  );
}
