/** Interleaved transactions for `mvcc-store`. */
import { arg, call, scripts, type Script, type Step } from "kata/harness";

export interface Setup {
  /** Whether answers show the key of a conflict. */
  readonly namesKey?: boolean;
}

const key = arg.key(["x", "y"]);
const value = arg.value([1, 2]);
const client = { ...arg.each(["A", "B", "C"]), enumerated: 1, largest: "A" };
const bound = arg.optional(arg.oneOf(["x", "y"], ["", "B", "z"]));

/** A commit that fails on its second key must not leave its first. */
const halfCommit = story(
  call("set", "A", "x", 1),
  call("set", "A", "y", 1),
  call("setAndCommit", "y", 2),
  call("commit", "A"),
  call("scan", "B"),
);

export const mixed = scripts<Setup>({
  writes: {
    set: [5, client, key, value],
    delete: [2, client, key],
    commit: [4, client],
    setAndCommit: [4, key, value],
    deleteAndCommit: [2, key],
    rollback: [1, client],
    vacuum: [2],
    begin: [2, client],
  },
  reads: { get: [3, client, key], has: [1, client, key], scan: [2, client, bound, bound] },
  stories: [
    halfCommit,
    story(call("set", "A", "a", 1), call("set", "A", "B", 1), call("scan", "A")),
  ],
});

function story(...steps: Step[]): Script<Setup, Step> {
  return { setup: {}, steps };
}

/** Each of two doctors sees that the other is on call, and goes off duty. */
export const doctors = ["get", "scan"].map((read) =>
  story(
    ...["alice", "bob"].map((name) => call("setAndCommit", name, "on call")),
    call(read, "A", "bob"),
    call(read, "B", "alice"),
    call("set", "A", "alice", "off"),
    call("set", "B", "bob", "off"),
    ...["A", "B"].map((name) => call("commit", name)),
  ),
);

/** Others write to a key and leave it as it was. Then an old transaction writes to it. */
export function unseenWrites(...between: Step[]): Script<Setup, Step>[] {
  const [put, drop] = [call("setAndCommit", "x", 1), call("deleteAndCommit", "x")];
  const begin = call("begin", "A");
  const starts = [
    [begin, drop],
    [begin, put, drop],
    [put, begin, put],
  ];
  return starts.flatMap((start) =>
    [call("set", "A", "x", 2), call("delete", "A", "x")].map((write) =>
      story(...start, ...between, write, call("commit", "A")),
    ),
  );
}

export const twoConflicts = {
  setup: { namesKey: true },
  steps: [
    ...["y", "x", "z"].flatMap((it) => [call("set", "A", it, 1), call("setAndCommit", it, 2)]),
    call("commit", "A"),
  ],
};

/** The loser of a conflict must no longer hold its snapshot. */
export const lostConflicts = unseenWrites().map(({ steps }) => story(...steps, call("vacuum")));

const readers = Array.from({ length: 300 }, (_, i) => `T${i}`);
export const manySnapshots = story(
  ...readers.flatMap((name, i) => [call("setAndCommit", "x", i), call("begin", name)]),
  call("vacuum"),
  ...readers.map((name) => call("get", name, "x")),
  ...readers.map((name) => call("set", "T299", name, 1)),
  call("get", "T299", "T299"),
  call("commit", "T299"),
  call("commit", "T0"),
  call("vacuum"),
);
