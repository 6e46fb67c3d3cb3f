/** Scenarios for `llm-scheduler`: small random ones, steady streams, and backlogs. */
import fc from "fast-check";
import { SeededRandom } from "kata/kit";
import type { Arrival, Scenario } from "./server.ts";

const upTo = (max: number): fc.Arbitrary<number> => fc.integer({ min: 1, max });

/** A few requests that each fit alone. Half of the answers are as long as they may be. */
export const small: fc.Arbitrary<Scenario> = fc
  .record({
    cache: fc.integer({ min: 2, max: 60 }),
    slots: upTo(6),
    prefill: upTo(8),
    drawn: fc.array(fc.tuple(upTo(20), upTo(60), upTo(60), fc.boolean(), upTo(10)), {
      minLength: 1,
      maxLength: 10,
    }),
  })
  .map(({ drawn, ...options }) => ({
    ...options,
    requests: drawn.map(([size, most, length, isCutOff, atStep], id) => {
      const prompt = Math.min(size, options.cache - 1);
      const limit = Math.min(most, options.cache - prompt);
      return { id, prompt, limit, answer: isCutOff ? limit : Math.min(length, limit), atStep };
    }),
  }));

/** Requests that just fit or just do not, each followed by a small one. */
export const borderline: Scenario[] = [
  [10, 4, 7],
  [10, 4, 6],
  [10, 10, 1],
  [10, 9, 1],
  [10, 1, 9],
  [1e6, 1e6, 1e6],
  [1e6, 1e6 - 1, 1],
].map(([cache = 0, prompt = 0, limit = 0]) => ({
  cache,
  slots: cache,
  prefill: cache,
  requests: [
    { id: 1, prompt, limit, answer: limit, atStep: 1 },
    { id: 0, prompt: 1, limit: 1, answer: 1, atStep: 1 },
  ],
}));

/** Two equal requests, whose IDs agree in their low 32 bits. */
const pairOf = (options: Omit<Scenario, "requests">, prompt: number, answer: number): Scenario => ({
  ...options,
  requests: [-1, 2 ** 40 - 1].map((id) => ({ id, prompt, limit: answer, answer, atStep: 1 })),
});

export const pairs: Scenario[] = [
  // Both fit until their first token, so a prefill that is counted one step too long overflows the cache.
  ...[49, 75, 103, 50_000].flatMap((prefill) =>
    [prefill, 7 * prefill, 7 * prefill + 1].map((prompt) =>
      pairOf({ cache: 2 * prompt + 2, slots: 2, prefill }, prompt, 3),
    ),
  ),
  // A long prefill and a long answer.
  pairOf({ cache: 6_000, slots: 1, prefill: 1 }, 5_000, 2),
  pairOf({ cache: 1_200, slots: 2, prefill: 64 }, 1, 1_100),
];

export interface Stream {
  /** The request that the stream could starve. */
  readonly one: Omit<Arrival, "id" | "limit">;
  readonly inEveryStep: { readonly prompt: number; readonly answer: number };
}

export const streams: Stream[] = [
  { one: { prompt: 70, answer: 20, atStep: 10 }, inEveryStep: { prompt: 8, answer: 8 } },
  { one: { prompt: 40, answer: 50, atStep: 1 }, inEveryStep: { prompt: 2, answer: 14 } },
  { one: { prompt: 2, answer: 90, atStep: 5 }, inEveryStep: { prompt: 20, answer: 3 } },
];
const STREAM_SERVER = { cache: 100, slots: 16, prefill: 10 };

/** IDs count down, so they say nothing about age. */
export function scenarioOf({ one, inEveryStep }: Stream): Scenario {
  const stream = Array.from({ length: 500 }, (_, i) => ({ ...inEveryStep, atStep: i + 1 }));
  const requests = [one, ...stream].map((it, i) => ({ ...it, id: 1_000 - i, limit: it.answer }));
  return { ...STREAM_SERVER, requests };
}

export interface Backlog {
  readonly name: string;
  readonly cache: number;
  readonly slots: number;
  readonly prompts: readonly [min: number, max: number];
  readonly limit: number;
  readonly meanAnswer: number;
}

export const backlogs: Backlog[] = [
  { name: "chat", cache: 6_000, slots: 48, prompts: [10, 200], limit: 512, meanAnswer: 60 },
  { name: "labels", cache: 4_000, slots: 32, prompts: [50, 150], limit: 400, meanAnswer: 20 },
  { name: "code", cache: 8_000, slots: 64, prompts: [100, 400], limit: 1_000, meanAnswer: 70 },
];

/** The same for everybody. The lengths of the answers are exponential. */
export function backlogOf({ cache, slots, prompts, limit, meanAnswer }: Backlog): Scenario {
  const random = new SeededRandom(cache);
  const requests = Array.from({ length: 600 }, (_, id) => {
    const prompt = prompts[0] + Math.floor(random.next() * (prompts[1] - prompts[0]));
    const answer = Math.min(limit, 1 + Math.floor(-meanAnswer * Math.log(1 - random.next())));
    return { id, prompt, limit, answer, atStep: 1 };
  });
  return { cache, slots, prefill: 64, requests };
}
