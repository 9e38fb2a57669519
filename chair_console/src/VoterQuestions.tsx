/** The voters' questions that the secretariat has passed to the chair. They are in the office's data, not in the journal. */

import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import { past } from "../../hub/client/past.ts";
import type { Desk } from "./desk.ts";
import { type PassedQuestions, showsVoterQuestions, watchVoterQuestions } from "./voter-questions.ts";
import { say } from "./words.ts";

export function VoterQuestions({ desk }: { desk: Desk }): JSX.Element | null {
  const session = desk.live.welcome.value?.session;
  const shown = past === undefined && session !== undefined && showsVoterQuestions(desk.facts.value);
  return shown ? <Passed key={session} session={session} /> : null;
}

function Passed({ session }: { session: number }): JSX.Element | null {
  const [{ questions, stale }, show] = useState<PassedQuestions>({ questions: [], stale: false });
  useEffect(() => watchVoterQuestions(session, show), [session]);
  if (questions.length === 0 && !stale) return null;
  return (
    <section aria-label={say("desk.voter_questions")}>
      <div class="ph">
        <h3>
          {say("desk.voter_questions")} <small>{stale ? say("desk.voter_questions_stale") : questions.length}</small>
        </h3>
      </div>
      {questions.map(({ number, text, voters }) => (
        <p key={number} class="about">
          <b>{say(voters > 1 ? "desk.voter_question_shared" : "desk.voter_question", { number, count: voters })}</b>{" "}
          {text}
        </p>
      ))}
    </section>
  );
}
