/** Timelines for `webhook-delivery`. */
import { arg, call, FRAGILE_TEXT, FRAGILE_URL, type Script, type Step } from "kata/harness";
import { event, timelines } from "kata/harness/async";

export interface Setup {
  readonly subscribers: readonly string[];
  readonly parallel: number;
  readonly timeoutMs: number;
  readonly retryMs: readonly number[];
}

const id = arg.newId();

export const mixed = timelines<Setup>({
  setup: {
    subscribers: arg.oneOf([["shop", "bank"], ["shop"]], [[], ["broken", "shop"]]),
    parallel: arg.integer(1, 100, [1, 2]),
    timeoutMs: arg.integer(1, 1e9, [500, 200]),
    retryMs: arg.oneOf([[1_000], [300, 1_000], []], [[1], [1e9]]),
  },
  writes: { publish: [6, id], subscribe: [1, ["bank", "shop"], arg.optional(["moved"])] },
  ports: { post: { weight: 5, results: arg.oneOf([500, 200], [204, 299, 300, 404, 410, 199]) } },
  waitsMs: [500, 1_000, 1, 299, 499],
  maxSteps: 20,
  historySteps: 50,
  // Stories have the crowds.
  maxSize: 6,
});

const { wait } = event;
const publish = (name: string, ...body: string[]): Step => call("publish", name, ...body);
const [a, b, c] = [publish("A"), publish("B"), publish("C")];
const answer = (status: number, pick = 0): Step => event.resolve("post", pick, status);
const move = call("subscribe", "shop", "moved");
const story = (steps: Step[], more?: Partial<Setup>): Script<Setup, Step> => ({
  setup: { subscribers: ["shop"], parallel: 1, timeoutMs: 500, retryMs: [1_000], ...more },
  steps,
});
const crowd = Array.from({ length: 310 }, (_, i) => `${i}`);

const alone = mixed.only("publish").with({ setup: { subscribers: [["shop"]] } });

export const lanes = mixed.only("publish").with({
  setup: { timeoutMs: [1e9] },
  ports: { post: { rejects: false } },
  stories: [
    story([a, b, c, answer(200, 1), answer(200, 1)], { subscribers: ["bank", "shop"] }),
    story([a, call("subscribe", "bank"), b]),
    story([a, a]),
    story([...crowd.flatMap((name) => [event.sameTick, publish(name)]), wait(1)], {
      subscribers: ["broken"],
      retryMs: [],
    }),
    story([a], { subscribers: crowd }),
  ],
});

export const endings = alone.with({
  setup: { retryMs: [[]] },
  stories: [
    ...[200, 299, 300, 199, 404, 410].map((status) => story([a, answer(status), wait(1_000)])),
    story([a, b, c, wait(499), wait(1), answer(200), wait(499), wait(1)], { retryMs: [] }),
    story([a, wait(500), event.reject("post"), call("subscribe", "bank"), b, wait(1_000)]),
    story([a, b], { subscribers: ["broken", "shop"], retryMs: [] }),
  ],
});

export const outages = alone.with({
  stories: [
    // The retry joins the queue behind "C".
    story([a, b, c, answer(500), wait(100), answer(200), answer(200)], { retryMs: [100] }),
    story([a, wait(10), answer(500), wait(5_000)], { retryMs: [300, 1_000] }),
    story([a, wait(2 ** 36)], { subscribers: ["broken"], retryMs: Array<number>(40).fill(1e9) }),
    // The delays need not grow.
    story([a, ...[1, 7, 1, 1, 1, 2, 48, 1].map((ms) => wait(ms))], {
      subscribers: ["broken"],
      retryMs: [9, 2, 2, 49],
    }),
    story([a, b, answer(500), wait(1_000), wait(1_000)], { parallel: 2, retryMs: [700, 3] }),
  ],
});

export const signed = mixed.with({
  writes: { publish: [6, id, arg.optional(['{ "é": 1.0 }', ""])] },
  stories: [
    story([c, wait(1_700_000_000_999), a, publish("B", ""), wait(2_000)]),
    story([a, b, move, wait(2_000)]),
    story([call("subscribe", "shop", FRAGILE_URL), a, wait(2_000)]),
    story([wait(2 ** 32 * 1_000 + 999), a, wait(2_000)]),
    story(
      ["$$ $&", " a.b\n", "{id}", FRAGILE_TEXT, "x".repeat(5_000)].map((body, i) =>
        publish(`E.${i}`, body),
      ),
    ),
  ],
});

export const moves = alone.with({
  writes: { subscribe: [3, ["shop"], ["moved", "moved again"]] },
  stories: [story([a, b, answer(500), c, move, publish("D"), answer(200), wait(1_500)])],
});

export const leftovers = alone.with({ stories: [story([a, answer(200)])] });

export const oddNames = alone.with({
  setup: { subscribers: [["__proto__", "constructor"]] },
  stories: [story([a, call("pending", "toString")], { subscribers: ["__proto__", "a"] })],
});

/** The event and the options are read again after the caller has had them back. */
export const retried = (delayMs: number): Script<Setup, Step> =>
  story([a, b, answer(500), wait(2_000)], { retryMs: [delayMs] });
