/**
 * Plays one screen in virtual time, and compares what happened with its timetable.
 * It does not use `timelines`: a model would have to be a second aggregator, and its wrapper would
 * repeat the rules to allow any failed part to be named. A timetable is plain arithmetic.
 */
import { equal, holds, stringify } from "kata/harness";
import { play } from "kata/harness/async";
import type * as Stub from "../../../katas/apis/response-aggregator/stub.ts";
import { resultOf, type Screen, type Service, timetable } from "./screens.ts";

/** `checksCleanup` adds rule 6, so that a missing abort does not fail every property. */
export async function judge(
  { aggregate, PartFailedError }: typeof Stub,
  screen: Screen,
  checksCleanup = false,
): Promise<void> {
  await play(async ({ scheduler, calls, story, idle }) => {
    const starts: { name: string; text: string }[] = [];
    const abortedAtMs = new Map<string, number>();
    const note = (text: string): number => story.push(`at ${scheduler.now()} ms: ${text}`);
    let answersDue = 0;
    const partOf = ({ takesMs, outcome, ...part }: Service): Stub.Part => ({
      ...part,
      needs: [...part.needs],
      load: (inputs, signal) => {
        const { name } = part;
        starts.push({ name, text: `at ${scheduler.now()} ms with ${stringify(inputs)}` });
        note(`${name} ${outcome === "throws" ? "throws" : "starts"}`);
        if (outcome === "throws") throw new Error("down");
        signal.addEventListener("abort", () => abortedAtMs.set(name, scheduler.now()));
        answersDue += 1;
        return new Promise((resolve, reject) => {
          // Like real clients, some react to an abort and some ignore it.
          if (name === "a") signal.addEventListener("abort", () => reject(signal.reason));
          scheduler.after(takesMs, () => {
            answersDue -= 1;
            if (!signal.aborted) note(`${name} ${outcome}`);
            if (outcome === "resolves") resolve(resultOf(name));
            else reject(new Error("down"));
          });
        });
      },
    });
    // The subject's clock does not start at 0, so a duration cannot pass for an instant.
    const shifted: Stub.Scheduler = {
      now: () => scheduler.now() + 2 ** 40,
      after: (delayMs, callback) => scheduler.after(delayMs, callback),
    };
    const { slots, settledMs, culprits } = timetable(screen);
    note("aggregate is called");
    void calls
      .start("aggregate", () =>
        aggregate(screen.parts.map(partOf), { scheduler: shifted, deadlineMs: screen.deadlineMs }),
      )
      .then(({ state }) => note(`aggregate ${state === "threw" ? "rejects" : "resolves"}`));
    await scheduler.advance(settledMs);
    const timers = scheduler.pending - answersDue;
    await idle();

    const call = calls.all[0]!;
    if (call.state === "threw" && !(call.error instanceof PartFailedError)) throw call.error;
    const cutoffMs = culprits.length > 0 ? settledMs : screen.deadlineMs;
    for (const { part, startMs, endMs, inputs } of slots) {
      const loads = starts.filter(({ name }) => name === part.name).map(({ text }) => text);
      if (startMs >= cutoffMs) {
        if (checksCleanup) equal(loads, [], `the loads of ${part.name}, which is no longer needed`);
        continue;
      }
      equal(loads, [`at ${startMs} ms with ${stringify(inputs)}`], `the loads of ${part.name}`);
      const uselessMs = Math.min(endMs, settledMs);
      if (checksCleanup && uselessMs < startMs + part.takesMs)
        equal(
          abortedAtMs.get(part.name) ?? "never",
          uselessMs,
          `when ${part.name} is aborted, in ms`,
        );
    }
    const got =
      call.error instanceof PartFailedError ? `rejects for ${call.error.part}` : "resolves";
    const allowed =
      culprits.length > 0 ? culprits.map((name) => `rejects for ${name}`) : ["resolves"];
    holds(
      allowed.includes(got) && call.settledMs === settledMs,
      "aggregate",
      `${allowed.join(" or ")} at ${settledMs} ms`,
      call.state === "pending" ? "never settles" : `${got} at ${call.settledMs} ms`,
    );
    if (checksCleanup) equal(timers, 0, "timers left when aggregate has settled");
    if (culprits.length > 0) return;
    const { data, degraded } = call.value as Stub.Page;
    equal(
      { ...data },
      Object.fromEntries(slots.map(({ part, value }) => [part.name, value])),
      "the data",
    );
    equal(
      degraded.toSorted(),
      slots.filter(({ hasFailed }) => hasFailed).map(({ part }) => part.name),
      "the degraded parts",
    );
  });
}
