/** Rings and scripts. Most are small and crowded, so that positions collide. */
import fc from "fast-check";
import {
  arg,
  awkward,
  call,
  type Domain,
  neighbors,
  type Script,
  type ScriptOptions,
  scripts,
  type Step,
} from "kata/harness";
import type { Setup } from "./model.ts";
import { FULL } from "./readable-hash.ts";

const PLACES = [...Array(20).keys(), 2 ** 31 - 1, 2 ** 31, FULL - 1];
export const PROBES = PLACES.map((place) => `k@${place}`);
/** Few names, so that they recur. Their order is the same in every locale. */
const NAMES = ["a@3", "b@3", "c@0", "d@17", "a@31"];
const FAR_NAMES = ["f@2147483648", "g@4294967295"];
const SPACES = [10, 7, 24, 64, 360, FULL];

function callsOn(node: Domain): Required<Pick<ScriptOptions<Setup>, "writes" | "reads">> {
  const key = arg.oneOf(PROBES, ["a@3", "a@3#1"]);
  return {
    writes: { add: [6, node, arg.optional([1, 3, 8])], remove: [3, node] },
    reads: {
      owner: [3, key],
      owners: [3, key, arg.integer(0, Infinity, [9, 1, 2, 3])],
      share: [2, node],
      nodes: [1],
    },
  };
}

const LARGEST = { space: FULL, vnodes: 1_024 };

/** The last of 1,024 virtual nodes is on the ring, and there is no 1,025th. */
const MAX_VNODES: Script<Setup, Step> = {
  setup: LARGEST,
  steps: [
    call("add", "a@3"),
    call("add", "c@0", 1_024),
    call("nodes"),
    call("owner", "k@10233"),
    call("owner", "k@10241"),
  ],
};

/** More nodes than an 8-bit index can tell apart. */
const MANY_NODES: Script<Setup, Step> = {
  setup: LARGEST,
  steps: [
    ...Array.from({ length: 260 }, (_, i) => call("add", `n@${i}`, 1)),
    call("owners", "k@255", 260),
    call("nodes"),
  ],
};

/** Eight nodes that are placed by `hash32`, so that a key that is hashed differently gets another list. */
function lookingUp(keys: readonly string[]): Script<Setup, Step> {
  return {
    setup: { vnodes: 4 },
    steps: [
      ...Array.from({ length: 8 }, (_, i) => call("add", `n${i}`)),
      ...keys.flatMap((key) => [call("owner", key), call("owners", key, 8)]),
    ],
  };
}

const SIMILAR_KEYS = [
  ...neighbors("User:é1").filter((key) => key.trim() !== ""),
  "e\u0301",
  ...awkward.longKeys(250),
];

export const mixed = scripts<Setup>({
  setup: {
    space: arg.integer(1, FULL, SPACES),
    vnodes: arg.wide([2, 1, 3, 8], fc.integer({ min: 1, max: 13 })),
  },
  ...callsOn(arg.key(NAMES, FAR_NAMES)),
  maxSteps: 24,
  historySteps: 240,
  // Each change may sort the ring.
  maxSize: 40,
  stories: [MAX_VNODES, MANY_NODES, lookingUp(SIMILAR_KEYS)],
});

/** Every call is made twice, so that a shared result shows. */
export const repeating = mixed.map(({ setup, steps }) => ({
  setup,
  steps: steps.flatMap((one) => [one, one]),
}));

/** Names whose order by code units is not that of an alphabet, of code points or of numbers. */
const TIED = ["a", "B", "_", "é", "e\u0301", "😀", "\uff5e", "10", "9"].map((name) => `${name}@3`);
/** One of them looks like a label of another. */
const ODD_NAMES = ["a@3", "a@3#1", "__proto__", "constructor", "\ud800"];
/** They become one name when they are trimmed, folded, normalized or cut. */
const SIMILAR_NAMES = [
  " ",
  "a",
  "A",
  "a ",
  " a",
  "é",
  "e\u0301",
  ...awkward.longKeys(4_201).slice(1),
];
const adding = (names: readonly string[], ...after: Step[]): Script<Setup, Step> => ({
  setup: { space: 360, vnodes: 2 },
  steps: [
    ...names.map((name) => call("add", name)),
    ...after,
    call("owners", "k@0", 9),
    call("nodes"),
  ],
});

const askShare = call("share", "a@3");

export const shares = mixed.only("add", "remove", "share").with({
  maxSteps: 10,
  stories: [adding(["a@3", "d@17"], askShare, call("remove", "d@17"), askShare)],
});

export const oddNames = mixed.with({
  ...callsOn(arg.key(ODD_NAMES, TIED)),
  stories: [
    adding(TIED),
    adding(ODD_NAMES, call("remove", "a@3")),
    adding(
      SIMILAR_NAMES,
      ...["A", "a ", " "].flatMap((name) => [call("share", name), call("remove", name)]),
    ),
    lookingUp(["", " ", "__proto__", "\ud800", ...awkward.longKeys(4_201)]),
  ],
});

export const rings = fc.record({
  setup: fc.record({ space: fc.constantFrom(...SPACES), vnodes: fc.integer({ min: 1, max: 8 }) }),
  nodes: fc.shuffledSubarray([...NAMES, ...FAR_NAMES], { minLength: 1 }),
  joins: fc.constantFrom(...PLACES).map((place) => `x@${place}`),
  n: fc.integer({ min: 1, max: 4 }),
});

/** Nodes close to the seam where the ring wraps, often on one position, and keys all around them. */
export const seams = fc
  .record({
    space: fc.constantFrom(10, 1, 2, 360, FULL),
    names: fc.shuffledSubarray(["a", "b", "c", "d"], { minLength: 1 }),
    offsets: fc.array(fc.integer({ min: -2, max: 2 }), { minLength: 4, maxLength: 4 }),
  })
  .map(({ space, names, offsets }): Script<Setup, Step> => {
    const at = (name: string, offset: number): string => `${name}@${(3 * space + offset) % space}`;
    const keys = [0, -1, 1, -2, 2, -3, 3].map((offset) => at("k", offset));
    return {
      // A default space that is off by one shows at the seam.
      setup: { vnodes: 1, ...(space < FULL && { space }) },
      steps: [
        ...names.map((name, i) => call("add", at(name, offsets[i]!))),
        ...keys.flatMap((key) => [call("owner", key), call("owners", key, 5)]),
      ],
    };
  });

/** A ring of 360 degrees, small enough to check on paper. */
const NODES = { Node_0: 100, Node_1: 200, Node_2: 300, Node_3: 50 };
const KEYS = { key_1: 150, key_2: 250, key_3: 50 };
export const DEGREES = new Map(Object.entries({ ...NODES, ...KEYS }));
/** By node number: the owners of key_1 to key_3, `owners("key_2", 2)`, the shares of Node_0 to 3. */
export const EXAMPLES = [
  { nodes: [0, 1, 2], owners: [1, 2, 0], list: [2, 0], degrees: [160, 100, 100, 0] },
  { nodes: [0, 1, 2, 3], owners: [1, 2, 3], list: [2, 3], degrees: [50, 100, 100, 110] },
  { nodes: [0, 1, 2], removed: 2, owners: [1, 0, 0], list: [0, 1], degrees: [260, 100, 0, 0] },
  { nodes: [0, 1, 2, 3], removed: 2, owners: [1, 3, 3], list: [3, 0], degrees: [50, 100, 0, 210] },
];
