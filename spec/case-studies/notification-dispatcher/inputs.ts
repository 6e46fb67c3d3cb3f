/** Timelines for `notification-dispatcher`. */
import {
  arg,
  awkward,
  call,
  FRAGILE_TEXT,
  notIntegersIn,
  type Script,
  type Step,
} from "kata/harness";
import { event, timelines } from "kata/harness/async";
import type { Push } from "../../../katas/case-studies/notification-dispatcher/stub.ts";

export interface Setup {
  readonly baseMs: number;
  readonly devices: readonly string[];
}

export const MAX_TTL_MS = 2_419_200_000;
const id = arg.newId();

export const mixed = timelines<Setup>({
  setup: {
    baseMs: arg.integer(1, 60_000, [10, 5]),
    devices: arg.oneOf([["phone"], ["phone", "tablet"]], [[], ["broken", "phone"]]),
  },
  writes: {
    submit: [
      6,
      id,
      arg.options({
        collapseKey: arg.optional(arg.wide(["k", "j"], awkward.key())),
        ttlMs: arg.optional(arg.integer(1, MAX_TTL_MS, [30, 10])),
        urgent: arg.optional([true, false]),
        userId: arg.optional(["bob"]),
      }),
    ],
    quietFor: [2, arg.wide([10, 30, 0], awkward.timeMs(0, MAX_TTL_MS))],
    toggleMute: [1, ["news", "ads"]],
    toggleDevice: [1, ["phone", "tablet"]],
  },
  ports: { send: { weight: 6, results: ["retry", "ok", "retry", "gone"] } },
  waitsMs: [10, 20, 1, 9, 5],
  maxSteps: 20,
  historySteps: 120,
  // A story has the crowd.
  maxSize: 20,
});

const { wait } = event;
const submit = (body: string, more?: Partial<Push>): Step =>
  more === undefined ? call("submit", body) : call("submit", body, more);
const keyed = (body: string, more?: Partial<Push>): Step =>
  submit(body, { collapseKey: "k", ...more });
const answer = (result: string, pick = 0): Step => event.resolve("send", pick, result);
const [a, retry, ok] = [submit("A"), answer("retry"), answer("ok")];
const quietFor = (ms: number): Step => call("quietFor", ms);
const [mute, unplug] = [call("toggleMute", "news"), call("toggleDevice", "phone")];
const story = (steps: Step[], more?: Partial<Setup>): Script<Setup, Step> => ({
  setup: { baseMs: 10, devices: ["phone"], ...more },
  steps,
});
const two = { devices: ["phone", "tablet"] };

/** Plain pushes that outlive the script, to a profile that only dead tokens change. */
const plain = mixed.with({ writes: { submit: [4, id] } });

export const devices = plain.only("submit").with({
  stories: [
    story([a, ok, retry, wait(10), event.reject("send"), wait(20), retry, wait(40)], two),
    story([a, answer("gone", 1), ok], two),
    story([submit(FRAGILE_TEXT), retry, wait(10)]),
    story([a, wait(70)], { devices: ["broken", "phone"] }),
    story([a, answer("gone", 11), retry, wait(10)], {
      devices: Array.from({ length: 140 }, (_, i) => `d${i}`),
    }),
  ],
});

export const changes = plain.only("submit", "toggleMute", "toggleDevice").with({
  stories: [
    story([a, retry, mute, wait(10)]),
    story([a, retry, mute, mute, wait(10)]),
    story([a, retry, mute, unplug, wait(10)]),
    story([a, retry, call("toggleDevice", "tablet"), wait(10)]),
    story([mute, a, submit("B", { urgent: true }), submit("C", { topic: "ads" })]),
    story([mute, ...["News", "new", "newsletter"].map((topic) => submit(topic, { topic }))]),
  ],
});

export const nights = plain.only("submit", "quietFor").with({
  stories: [
    story([quietFor(30), a, submit("B", { urgent: true }), ok, wait(30), retry, wait(10)]),
    story([quietFor(30), a, wait(10), quietFor(30), wait(30)]),
    story([quietFor(30), a, mute, wait(30)]),
    story([mute, quietFor(30), a]),
    story([a, retry, quietFor(30), wait(30), retry, wait(20)]),
    // No check is due during a wait that does not fit into 31 bits.
    story([
      quietFor(2.3e9),
      submit("A", { ttlMs: MAX_TTL_MS }),
      mute,
      wait(2.2e9),
      mute,
      wait(1e8),
    ]),
  ],
});

const short = submit("A", { ttlMs: 25 });
export const deadlines = mixed.only("submit", "quietFor").with({
  writes: { submit: [4, id, [{ ttlMs: 10 }, { ttlMs: 25 }, { ttlMs: 30 }]] },
  stories: [
    story([short, retry, wait(10), retry, wait(20)]),
    story([quietFor(30), short, wait(30)]),
    story([short, wait(30), ok, retry], two),
    // The 32nd backoff does not fit into a signed 32-bit integer.
    story([submit("A", { ttlMs: MAX_TTL_MS }), wait(MAX_TTL_MS)], {
      baseMs: 1,
      devices: ["broken"],
    }),
  ],
});

const crowd = Array.from({ length: 300 }, (_, i) => [
  event.sameTick,
  submit(`${i}`, { collapseKey: `k${i}` }),
]).flat();

export const bursts = mixed.only("submit", "quietFor").with({
  writes: { submit: [6, id, [{ collapseKey: "k" }, { collapseKey: "j" }, {}]] },
  stories: [
    story([keyed("A"), retry, keyed("B", { userId: "bob" }), wait(10)]),
    // The newer push ends first.
    story([keyed("A"), retry, keyed("B"), ok, wait(10)]),
    // The older push ends first.
    story([keyed("A"), keyed("B"), ok, retry, keyed("C"), wait(10)]),
    story([keyed("A"), retry, mute, unplug, keyed("B"), wait(10)]),
    story([keyed("A", { ttlMs: 5 }), retry, keyed("B"), wait(10)]),
    story([
      quietFor(10),
      ...crowd,
      keyed("A", { collapseKey: "k0" }),
      keyed("B", { collapseKey: "k299" }),
      mute,
      wait(10),
    ]),
    // One device's delivery ends, in each way, and the other can still be replaced.
    ...[
      [ok, retry],
      [answer("gone"), retry],
      [retry, retry, unplug],
    ].map((ending) => story([keyed("A"), ...ending, wait(10), retry, keyed("B"), wait(20)], two)),
    // Only the exact user and key count, whatever the topic or the urgency.
    ...[
      { userId: "Ann" },
      { userId: "anna" },
      { userId: "an" },
      { collapseKey: "K" },
      { topic: "ads" },
      { urgent: true },
    ].map((more) => story([keyed("A"), retry, keyed("B", more), wait(10)])),
  ],
});

const glued = (glue: string): Step[] => [
  submit("A", { userId: `a${glue}b`, collapseKey: "c" }),
  submit("B", { userId: "a", collapseKey: `b${glue}c` }),
  submit("C", { userId: "__proto__", collapseKey: "constructor" }),
];

export const lookalikes = plain.with({
  stories: [
    ...[":", "|", "/", "-", "\0", ""].map((glue) => story([...glued(glue), retry, wait(10)])),
    story([keyed("A"), retry, call("submitToAnotherDispatcher", "k"), wait(10)]),
  ],
});

export const badPushes = plain.with({
  stories: notIntegersIn(1, MAX_TTL_MS).map((ttlMs) =>
    story([keyed("A"), retry, keyed("B", { ttlMs }), wait(10)]),
  ),
});

/** Each push is put off, so it is read again after its caller has had it back. */
export const putOff = (baseMs: number): Script<Setup, Step> =>
  story([quietFor(10), keyed("A"), wait(10), retry, wait(baseMs)], { baseMs });
