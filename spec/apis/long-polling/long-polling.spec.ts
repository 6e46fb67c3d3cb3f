/** Properties of `long-polling`. Rule numbers refer to its README.md. */
import { call, construct, defineSpec, equal, notIntegersIn, within, withSteps } from "kata/harness";
import { asyncSystem, play, type Referee } from "kata/harness/async";
import type * as Stub from "../../../katas/apis/long-polling/stub.ts";
import { crowdCases, logCases } from "./cases.ts";
import { flood, gaps, held, mixed, type Setup, traffic } from "./inputs.ts";
import { NaiveHub } from "./model.ts";

function plain({ messages, cursor, reset }: Stub.Batch): Stub.Batch {
  return { messages: messages.map(({ seq, body }) => ({ seq, body })), cursor, reset };
}

const leaksNoTimer: Referee<Setup, { waiting: number }> =
  () =>
  ({ timers, subject }) =>
    within(timers, 0, subject.waiting, "timers that are still set");

const wakesInOrder: Referee<Setup> =
  () =>
  ({ requested, settled }) => {
    if (requested[0]?.method !== "publish") return;
    const woken = settled.filter(({ method }) => method === "poll");
    const byArrival = woken.toSorted((a, b) => a.startedAt - b.startedAt);
    equal(
      woken.map(({ name }) => name),
      byArrival.map(({ name }) => name),
      "the order of answers",
    );
  };

defineSpec<typeof Stub>("long-polling", ({ LongPollHub }, check) => {
  const polled = asyncSystem({ LongPollHub }, (it, setup: Setup, t) => {
    const hub = new it.LongPollHub({ ...setup, scheduler: t.scheduler });
    let latest = 0;
    t.watch("waiting", () => hub.waiting);
    return withSteps(hub, {
      publish: (body: string) => (latest = hub.publish(body)),
      poll: (client: string, cursor: string, timeoutMs: number) => {
        const seq = Math.max(0, latest + Number(cursor.replace("latest", "")));
        return hub.poll(client, seq, timeoutMs).then(plain);
      },
    });
  });
  const naive = { LongPollHub: NaiveHub };

  check.property(
    "exactly-once-in-order",
    {
      claim: "a client that polls in a loop sees each message once and in order, even if it pauses",
      rule: [1, 2, 3],
      points: 25,
      runs: 20,
      once: [flood],
      cases: logCases({ LongPollHub }),
    },
    traffic,
    async ({ maxBatch, pauseMs, bursts }) => {
      await play(async ({ scheduler }) => {
        const total = bursts.reduce((sum, { messages }) => sum + messages, 0);
        const hub = new LongPollHub({ scheduler, retain: total + 1, maxBatch });
        const follow = async (client: string): Promise<Stub.Message[]> => {
          const seen: Stub.Message[] = [];
          // At most 2 timeouts before each burst, so a correct hub never needs this many.
          for (let left = 4 * total, cursor = 0; left > 0 && cursor < total; left -= 1) {
            const batch = plain(await hub.poll(client, cursor, 7));
            seen.push(...batch.messages);
            cursor = batch.cursor;
            if (pauseMs > 0) await new Promise<void>((wake) => scheduler.after(pauseMs, wake));
          }
          return seen;
        };
        let seen: Stub.Message[][] | string = "a poll is still pending";
        Promise.all([follow("a"), follow("b")]).then(
          (both) => (seen = both),
          (error: unknown) => (seen = String(error)),
        );
        const published: Stub.Message[] = [];
        for (const { afterMs, messages } of bursts) {
          await scheduler.advance(afterMs);
          for (let i = 0; i < messages; i += 1) {
            const seq = published.length + 1;
            published.push({ seq, body: `m${seq}` });
            equal(hub.publish(`m${seq}`), seq, "publish");
          }
        }
        await scheduler.runUntilIdle();
        equal(seen, [published, published], "what two clients saw");
      });
    },
  );

  check.timeline(
    "gap-is-flagged",
    { claim: "reset means dropped messages or a cursor ahead", rule: [1, 5], points: 15, runs: 18 },
    gaps,
    polled.against(naive),
  );

  check.timeline(
    "timeout-exact",
    { claim: "an idle poll ends on time, with its own cursor", rule: 4, points: 12, runs: 12 },
    held.only("poll", "publish"),
    polled.against(naive),
  );

  check.timeline(
    "wake-all-fifo",
    {
      claim: "a publish answers all held polls, oldest first",
      rule: 3,
      points: 10,
      cases: crowdCases({ LongPollHub }),
      runs: 14,
    },
    held.only("poll", "publish"),
    polled.against(naive, wakesInOrder),
  );

  check.timeline(
    "supersede-and-cancel",
    { claim: "a new poll or cancel ends a poll and its timer", rule: [6, 7], points: 10, runs: 12 },
    held.only("poll", "cancel"),
    polled.against(naive, leaksNoTimer),
  );

  check.timeline(
    "matches-model",
    {
      claim: "any mix of calls matches a naive hub",
      rule: [1, 2, 3, 4, 5, 6, 7],
      points: 19,
      runs: 20,
    },
    mixed,
    polled.against(naive, leaksNoTimer, wakesInOrder),
  );

  check.timeline(
    "odd-clients",
    { claim: "any text names a client", rule: 9, points: 2, runs: 15, polish: true },
    held.with({ hostileKeys: true }),
    polled.against(naive),
  );

  const valid = { retain: 2, maxBatch: 2, scheduler: { now: () => 0, after: () => () => {} } };
  check.rejects(
    "bad-input",
    {
      claim: "a bad call is refused, and a held poll stays held",
      rule: 8,
      points: 4,
      polish: true,
    },
    {
      given: () => {
        const hub = new LongPollHub(valid);
        void hub.poll("a", 0, 10);
        return hub;
      },
      unchanged: (hub) => hub.waiting,
      RangeError: notIntegersIn(0, Infinity).flatMap((n) => [
        call("poll", "a", n, 10),
        call("poll", "a", 0, n),
      ]),
      TypeError: [call("poll", "", 0, 10)],
    },
    {
      given: () => ({ LongPollHub }),
      RangeError: notIntegersIn(1, Infinity)
        .flatMap((n) => [{ retain: n }, { maxBatch: n }])
        .map((bad) => construct("LongPollHub", { ...valid, ...bad })),
    },
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change a hub", rule: 9, points: 3, runs: 12, polish: true },
    mixed.only("poll", "publish").with({ setup: { retain: [3, 2], maxBatch: [2, 1] } }),
    polled,
  );
});
