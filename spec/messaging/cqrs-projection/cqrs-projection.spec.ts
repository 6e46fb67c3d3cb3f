/** Judges `cqrs-projection` by the rules in katas/messaging/cqrs-projection/README.md. */
import {
  arg,
  badOptions,
  call,
  defineSpec,
  longScripts,
  scripts,
  system,
  within,
} from "kata/harness";
import type * as Stub from "../../../katas/messaging/cqrs-projection/stub.ts";
import { feedCases, batchCases, cleanUpCases, versionCases } from "./cases.ts";
import { openService, type Setup, viewIsReplay } from "./driver.ts";
import { NaiveRunner } from "./model.ts";

const key = arg.key(["a", "b"]);
const data = arg.value(["add", "add", "add", "delete"], [0, "", false, null] as Stub.Json[]);
const failurePoint = ["after commit", "before commit", "apply"];

const mixed = scripts<Setup>({
  setup: { batch: arg.integer(1, 1e6, [2, 1, 3]) },
  writes: { write: [8, key, data], tick: [6], openWrite: [2, key], commit: [2], rollBack: [1] },
  reads: { query: [3, key], position: [2] },
  historySteps: 300,
  maxSize: 300,
});

/** For the referee, which judges the view that each of these ticks leaves. */
const judged = scripts<Setup>({
  setup: { batch: [2, 1, 3] },
  writes: { write: [8, ["a", "b"], ["add"]], restart: [1] },
  reads: { catchUp: [1] },
});

defineSpec<typeof Stub>("cqrs-projection", ({ ProjectionRunner }, check) => {
  const service = system({ ProjectionRunner }, openService);
  const likeNaive = service.against({ ProjectionRunner: NaiveRunner });

  check.model(
    "matches-model",
    {
      claim: "each tick applies the next batch of stable events, and passes gaps",
      rule: [1, 2, 3],
      points: 20,
      runs: 40,
      cases: batchCases({ ProjectionRunner }),
      once: [longScripts(mixed)],
    },
    mixed,
    likeNaive,
  );

  check.referee(
    "no-overtaking",
    {
      claim: "a write that commits late is not skipped",
      rule: 3,
      points: 20,
      runs: 60,
      cases: feedCases({ ProjectionRunner }),
    },
    judged.with({
      writes: {
        openWrite: [4, ["a", "b"]],
        rollBack: [1],
        tickWithCommitAfterFeedCall: [6, [1, 2]],
      },
    }),
    service.refereedBy(viewIsReplay),
  );

  check.referee(
    "exactly-once",
    { claim: "a tick that fails neither loses nor repeats an event", rule: [1, 4], points: 25 },
    judged.with({
      writes: { tickThatFails: [8, failurePoint, [1, 2, 3]], deploy: [1] },
    }),
    service.refereedBy(viewIsReplay),
  );

  check.model(
    "rebuild",
    {
      claim: "the old view answers until the new one has reached its position, and no longer",
      rule: 5,
      points: 20,
      cases: versionCases({ ProjectionRunner }),
    },
    mixed.with({ writes: { deploy: [2], restart: [2], catchUp: [2] }, maxSteps: 40 }),
    likeNaive,
  );

  check.vector(
    "cleans-up",
    {
      claim: "no rows remain of a view that was replaced or abandoned",
      rule: 6,
      points: 8,
      cases: cleanUpCases({ ProjectionRunner }),
    },
    [
      ...[0, 1, 7].map((abandonedRebuilds) => ({ abandonedRebuilds, crashAfterCommit: 0 })),
      ...[1, 2, 3, 4].map((crashAfterCommit) => ({ abandonedRebuilds: 0, crashAfterCommit })),
    ],
    ({ abandonedRebuilds, crashAfterCommit }) => {
      const [keys, batch] = [30, 10];
      const play = service.subject({ ProjectionRunner }, { batch });
      const playAll = (...methods: string[]) => methods.map((method) => play(call(method)));
      for (let i = 0; i < keys; i += 1) play(call("write", `key${i}`, "add"));
      playAll("catchUp");
      for (let i = 0; i < abandonedRebuilds; i += 1) playAll("deploy", "tick");
      playAll("deploy", "tick", "tick");
      if (crashAfterCommit > 0) play(call("tickThatFails", "after commit", crashAfterCommit));
      const rows = playAll("restart", "tick", "rowCount").at(-1) as number;
      const crash =
        crashAfterCommit > 0 ? ", a crash in the tick that switches, and one more tick" : "";
      within(rows, 1, keys + 5, `rows in the store after a rebuild of ${keys} keys${crash}`);
    },
  );

  check.throws(
    "bad-input",
    { claim: "a batch outside its range is a RangeError", rule: 7, points: 3, polish: true },
    badOptions("ProjectionRunner", { batch: [1, 1e6] }, (setup) =>
      openService({ ProjectionRunner }, setup as Setup),
    ),
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change a runner", rule: 7, points: 4, runs: 10, polish: true },
    mixed.withoutSweep(),
    service,
  );
});
