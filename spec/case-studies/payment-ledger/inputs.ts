/** Scripts of calls for `payment-ledger`. */
import fc from "fast-check";
import { arg, awkward, call, type Call, scripts } from "kata/harness";
import type { LedgerOptions } from "../../../katas/case-studies/payment-ledger/stub.ts";
import { move } from "./model.ts";

const setup = { mayOverdraw: ["bank"] };
const [key, earlier] = [arg.newId(), arg.earlierId(6)];
const account = arg.key(["ana", "shop", "bank"], ["nobody"]);
const topUp = move("bank", "ana", 10);
const funding = call("post", "top-up", topUp);
const look = ["ana", "shop"].flatMap((name) => [call("balance", name), call("history", name)]);
const story = (...steps: Call[]): { setup: LedgerOptions; steps: Call[] } => ({
  setup,
  steps: [funding, ...steps, ...look],
});

const usual = [
  topUp,
  topUp,
  move("ana", "shop", 10),
  move("ana", "shop", 4),
  move("shop", "ana", 4),
];
const tricky = [
  move("ana", "shop", 11).toReversed(),
  // Money that only passes through an account, and two entries that are affordable one by one.
  [...move("shop", "ana", 15), ...move("bank", "shop", 15)],
  [...move("ana", "shop", 6), ...move("ana", "bank", 6)],
  ...[1, -1].map((cents) => [...topUp, { account: "shop", cents }]),
  [...move("ana", "shop", 99), { account: "fees", cents: 1 }],
  move("bank", "ana", 1e12),
  // It balances if the sum is cut to 32 bits.
  [...topUp, { account: "shop", cents: 2 ** 32 }],
];

const anyAccount = fc.constantFrom("bank", "ana", "shop", "Bank", "ban");
const anyPosting = fc
  .array(fc.tuple(anyAccount, anyAccount, awkward.count(1, 1e12)), { minLength: 1, maxLength: 3 })
  .map((moves) => moves.flatMap((it) => move(...it)));

export const mixed = scripts<LedgerOptions>({
  setup: {
    mayOverdraw: arg.wide(
      [["bank"], ["shop", "bank"]],
      fc.uniqueArray(anyAccount, { maxLength: 5 }),
    ),
  },
  writes: {
    post: [5, key, arg.wide(arg.oneOf(usual, tricky), anyPosting)],
    hold: [
      3,
      key,
      arg.wide(["ana", "ana", "bank"], fc.constantFrom("Bank", "ban", "banker")),
      arg.wide(["shop"], fc.constantFrom("Shop", "Ana", "fees")),
      arg.integer(1, 1e12, [6, 4, 10]),
    ],
    capture: [3, key, earlier, arg.integer(0, 1e12, [4, 0, 6, 7])],
    reverse: [2, key, earlier],
  },
  reads: { balance: [2, account], history: [1, account] },
  historySteps: 300,
  maxSize: 100,
  stories: [
    // The oldest key, hold and posting are still known after 300 others.
    story(
      call("hold", "ride", "ana", "shop", 6),
      ...Array.from({ length: 300 }, (_, i) => [
        call("post", `post-${i}`, move("bank", i % 2 ? "ana" : `user-${i}`, 1e12)),
        call("hold", `hold-${i}`, "bank", "shop", 1),
      ]).flat(),
      funding,
      call("capture", "fare", "ride", 4),
      call("reverse", "undo", "top-up"),
    ),
  ],
});

export const postings = mixed.only("post", "balance").with({
  writes: { post: [5, key, [...usual, ...tricky]] },
  stories: tricky.map((entries) => story(call("post", "A", entries))),
});

const ride = call("hold", "ride", "ana", "shop", 6);
export const holds = mixed.only("post", "hold", "capture", "balance").with({
  stories: [
    ...[4, 5].map((cents) => story(ride, call("hold", "A", "ana", "shop", cents))),
    ...[4, 5].map((cents) => story(ride, call("post", "A", move("ana", "shop", cents)))),
    ...[0, 4, 6, 7].map((cents) =>
      story(ride, call("capture", "A", "ride", cents), call("capture", "B", "ride", 2)),
    ),
  ],
});

const undo = (name: string, posting: string): Call => call("reverse", name, posting);
export const reversals = mixed.with({
  writes: { reverse: [6, key, earlier] },
  stories: [
    story(call("post", "A", topUp), undo("B", "A"), undo("C", "A"), undo("D", "B")),
    story(
      ride,
      undo("A", "top-up"),
      call("capture", "B", "ride", 0),
      undo("C", "B"),
      undo("D", "top-up"),
    ),
    story(ride, undo("A", "ride"), call("capture", "B", "ride", 4), undo("C", "B")),
    ...[
      ...tricky,
      [...move("bank", "ana", 1e12), ...move("bank", "ana", 1e12)],
      Array.from({ length: 150 }, (_, i) => move("bank", "shop", i + 1)).flat(),
    ].map((entries) => story(call("post", "A", entries), undo("B", "A"))),
  ],
});

/** They all use the key "K". Some are refused, and some differ in one argument only. */
const rivals = [
  ...[4, 3, 99].map((cents) => call("post", "K", move("ana", "shop", cents))),
  call("post", "K", move("ana", "bank", 4)),
  call("post", "K", move("ana", "shop", 4).toReversed()),
  call("post", "K", tricky[3]),
  call("hold", "K", "ana", "shop", 4),
  call("hold", "K", "ana", "shop", 3),
  call("hold", "K", "ana", "bank", 4),
  call("hold", "K", "bank", "shop", 4),
  ...[4, 0, 7].map((cents) => call("capture", "K", "ride", cents)),
  call("capture", "K", "tip", 4),
  undo("K", "tip"),
  undo("K", "ride"),
];
const tip = call("post", "tip", move("bank", "shop", 1));
/** Each pair has the same 32-bit hash: with the factor 31 or 33, in FNV-1a, or in djb2. */
const COLLIDING = [
  ["Aa", "BB"],
  ["Ab", "BA"],
  ["costarring", "liquid"],
  ["hetairas", "mentioner"],
];
const reused = ["A", "B", "C", "D"];
export const retries = mixed.with({
  writes: {
    post: [5, reused, usual],
    hold: [2, reused, ["ana"], ["shop"], [6]],
    capture: [2, reused, reused, [4]],
    reverse: [2, reused, reused],
  },
  stories: [
    // The same entries, with their fields written in another order.
    story(
      call(
        "post",
        "top-up",
        topUp.map((it) => ({ cents: it.cents, account: it.account })),
      ),
    ),
    ...rivals.flatMap((first) => rivals.map((second) => story(ride, tip, first, second, first))),
    // Postings that agree in their first entries, in their last, or in their net changes.
    story(
      ...[[5, 1], [7, 1], [5, 2], [1, 5], [6], [5], [5, 1, 1], [5, 1]].map((parts) =>
        call(
          "post",
          "K",
          parts.flatMap((cents) => move("bank", "ana", cents)),
        ),
      ),
    ),
    // Long postings that differ in one account in the middle, and only by its case.
    story(
      ...["ana", "Ana", "ana"].map((name) =>
        call(
          "post",
          "K",
          Array.from({ length: 301 }, (_, i) => move("bank", i === 150 ? name : "shop", 1)).flat(),
        ),
      ),
    ),
    ...COLLIDING.map((pair) =>
      story(
        ...pair.flatMap((name) => [
          call("post", "K", move("bank", name, 1)),
          call("hold", "H", "bank", name, 1),
          call("post", name, move("bank", name, 2)),
          call("balance", name),
        ]),
      ),
    ),
    // Arguments that read the same when they are written together.
    story(
      call("hold", "K", "bank", "a1", 1),
      call("hold", "K", "bank", "a", 11),
      call("hold", "K", "banka", "1", 1),
      call("hold", "k", "bank", "a", 11),
    ),
  ],
});

const SEPARATORS = [":", ",", "|", "=", ";", "-", " "];
/** Different requests that read the same when their arguments are joined by separators. */
const joinedAlike = SEPARATORS.map((inner) => ({
  setup: { mayOverdraw: ["bank", `bank${inner}a`] },
  steps: [
    call("hold", "H", "bank", `a${inner}b`, 1),
    call("hold", "H", `bank${inner}a`, "b", 1),
    call("post", "P", [...move("bank", "a", 1), ...move("bank", "b", 1)]),
    ...SEPARATORS.map((outer) =>
      call("post", "P", move("bank", [`a${inner}1`, `bank${inner}-1`, "b"].join(outer), 1)),
    ),
  ],
}));

const ODD = ["constructor", "__proto__", "a,b", "a", "", " ", "A", "a ", "x".repeat(300)];
/** Each odd name is a key and an account, for every kind of request. */
const oddRequests = [
  story(
    ...ODD.map((name, i) => call("post", name, move("bank", name, i + 1))),
    ...ODD.flatMap((name, i) => [
      call("balance", name),
      undo(`undo-${i}`, name),
      call("history", name),
    ]),
  ),
  story(
    ...ODD.map((name, i) => call("hold", name, "bank", name, i + 1)),
    ...ODD.flatMap((name, i) => [call("capture", `fare-${i}`, name, i + 1), call("balance", name)]),
  ),
];

export const oddNames = mixed.only("post", "reverse", "balance").with({
  writes: { post: [3, ODD, ODD.map((name) => move("bank", name, 1))], reverse: [1, ODD, ODD] },
  reads: { balance: [2, ODD] },
  stories: [...oddRequests, ...joinedAlike],
});
