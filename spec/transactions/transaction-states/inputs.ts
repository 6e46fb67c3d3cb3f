/** Scripts of calls for `transaction-states`. */
import { arg, call, FRAGILE_TEXT, scripts, type Script, type Step } from "kata/harness";
import { TABLE } from "./model.ts";

export interface Setup {
  readonly initial?: readonly (readonly [string, string])[];
}

const initial = [["a", "1"]] as const;
const key = arg.key(["a", "b"], ["B", "a!", "10", "9"]);
const value = arg.value(["2", "3", undefined], ["", "undefined", "null", FRAGILE_TEXT]);
const client = { ...arg.each(["A", "B"]), largest: "A" };

export const mixed = scripts<Setup>({
  setup: { initial: arg.oneOf<Setup["initial"]>([initial, undefined], [[["a", ""]]]) },
  writes: {
    write: [10, client, key, value],
    commit: [2, client],
    rollback: [2, client],
    finish: [1, client],
    fail: [1, client],
    restart: [1, client],
    kill: [1, client],
  },
  reads: { read: [4, client, key], history: [1, client], committed: [2] },
  maxSize: 100,
  historySteps: 300,
  stories: [
    { setup: { initial }, steps: [call("write", "A", "a!", "2"), call("commit", "A")] },
    // Each pair has the same 32-bit hash: in Java's `hashCode`, in FNV-1a and in djb2.
    {
      setup: { initial },
      steps: [
        ...["Aa", "costarring", "hetairas"].map((it) => call("write", "A", it, "2")),
        ...["BB", "liquid", "mentioner"].map((it) => call("write", "B", it, "3")),
        call("commit", "A"),
        call("commit", "B"),
      ],
    },
    // The lock has a new holder by the time the old one is terminated.
    ...["commit", "rollback"].flatMap((end) =>
      ["kill", "restart"].map((terminate) => ({
        setup: { initial },
        steps: [
          call("write", "A", "a", "2"),
          call(end, "A"),
          call("write", "B", "a", "3"),
          call(terminate, "A"),
          call("write", "A", "a", "4"),
        ],
      })),
    ),
  ],
});

/** The last two sort the other way around by code points. */
const ODD_KEYS = ["", " ", "😀", "\uffff"];
export const oddKeys = mixed.with({
  hostileKeys: true,
  stories: [
    {
      setup: { initial: [["", ""]] },
      steps: [
        ...ODD_KEYS.flatMap((it) => [
          call("write", "A", it, "2"),
          call("write", "B", it, "3"),
          call("read", "A", it),
          call("read", "B", it),
        ]),
        call("commit", "A"),
      ],
    },
  ],
});

const PATHS = [
  [],
  ["finish"],
  ["finish", "commit"],
  ["finish", "commit", "kill"],
  ["fail"],
  ["finish", "fail"],
  ["fail", "rollback"],
  ["fail", "rollback", "restart"],
];

/** Each action in each state, followed by a look at everything that it might have changed. */
export const everyTransition = PATHS.flatMap((path) =>
  Object.keys(TABLE).map((action): Script<Setup, Step> => ({
    setup: { initial },
    steps: [
      call("begin"),
      call("write", 1, "a", "2"),
      ...path.map((method) => call(method, 1)),
      call(action, 1, ...(action === "write" ? ["b", "3"] : action === "read" ? ["a"] : [])),
      call("state", 1),
      call("history", 1),
      call("committed"),
      call("begin"),
      call("write", 2, "a", "4"),
      call("write", 2, "b", "4"),
    ],
  })),
);
