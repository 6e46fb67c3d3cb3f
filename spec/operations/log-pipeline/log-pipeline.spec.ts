/** Judges `log-pipeline` by the rules in katas/operations/log-pipeline/README.md. */
import fc from "fast-check";
import { arg, awkward, call, defineSpec, FRAGILE_TEXT, scripts, system } from "kata/harness";
import type * as Stub from "../../../katas/operations/log-pipeline/stub.ts";
import { diskCases } from "./cases.ts";
import { Machine } from "./machine.ts";
import { idealAgent } from "./model.ts";

interface Setup {
  batchBytes: number;
}

const text = arg.wide(
  ["a\n", "b\nc\n", "d", "\n", " long line \n"],
  fc.string({ unit: fc.constantFrom("a", "\n", "\r\n", "\r", "\t", " ", "\0") }),
);
const poll = (outcomes = "accept"): ReturnType<typeof call> => call("poll", outcomes);
const [write, rotate] = [call("write", "a\n"), call("rotate")];
const story = (...steps: ReturnType<typeof call>[]) => ({
  setup: { batchBytes: 8 },
  steps: [...steps, poll()],
});

const mixed = scripts<Setup>({
  setup: { batchBytes: arg.wide([8, 2, 1, 100], awkward.count(1, 20)) },
  writes: {
    write: [8, text],
    poll: [7, ["accept", "refuse", "crash", "accept, crash", "accept, refuse"]],
    rotate: [2],
    restart: [2],
    truncate: [1],
    writeOldest: [1, text],
    deleteOldest: [2],
  },
  maxSize: 300,
  stories: [
    story(...Array.from({ length: 260 }, () => [write, rotate]).flat(), poll()),
    {
      ...story(call("write", `${FRAGILE_TEXT.replaceAll(/\P{ASCII}/gu, "")}\n`)),
      setup: { batchBytes: 100 },
    },
    story(...Array.from({ length: 400 }, () => [write, poll()]).flat()),
  ],
});
const healthy = mixed.with({ writes: { poll: [7, ["accept"]] } });

defineSpec<typeof Stub>("log-pipeline", ({ LogShipper }, check) => {
  const likeIdeal = system(
    { LogShipper },
    (it, { batchBytes }: Setup) => new Machine((options) => new it.LogShipper(options), batchBytes),
  ).against(({ batchBytes }: Setup) => new Machine(idealAgent(), batchBytes));

  check.model(
    "whole-lines",
    {
      claim: "each line is sent once, when it is complete or fills a batch",
      rule: [1, 2, 7],
      points: 20,
      runs: 50,
    },
    healthy.only("write", "poll"),
    likeIdeal,
  );

  check.model(
    "at-least-once",
    {
      claim: "a batch is sent again until it is accepted, and never after that",
      rule: [3, 4],
      points: 25,
    },
    mixed
      .only("write", "poll", "restart")
      .with({ stories: [story(write, rotate, write, poll("accept, crash"))] }),
    likeIdeal,
  );

  check.model(
    "follows-rotation",
    {
      claim: "a renamed file goes on where it was, and a new one starts at 0",
      rule: 5,
      points: 20,
    },
    healthy.only("write", "poll", "rotate", "writeOldest"),
    likeIdeal,
  );

  check.model(
    "stale-offsets",
    {
      claim: "a truncated file or a reused inode starts at 0",
      rule: 6,
      points: 15,
      cases: diskCases({ LogShipper }),
      runs: 50,
    },
    healthy.with({
      stories: [
        story(write, poll(), call("truncate"), poll(), call("restart"), write),
        story(write, poll(), rotate, call("deleteOldest"), poll(), call("restart"), rotate, write),
        story(
          rotate,
          write,
          poll(),
          call("truncate"),
          call("writeOldest", "b\n"),
          poll("crash"),
          write,
        ),
        // Several offsets go stale in one poll.
        story(
          write,
          rotate,
          write,
          rotate,
          write,
          poll(),
          call("deleteOldest"),
          call("deleteOldest"),
          call("truncate"),
          poll(),
          call("restart"),
          write,
          rotate,
          write,
          rotate,
          write,
        ),
      ],
    }),
    likeIdeal,
  );

  check.model(
    "matches-model",
    {
      claim: "the batches are those of an agent that never loses its memory",
      rule: [1, 2, 3, 4, 5, 6],
      points: 20,
      swarmRuns: 60,
      runs: 200,
    },
    mixed,
    likeIdeal,
  );
});
