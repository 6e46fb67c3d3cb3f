/** Judges `shopping-cart` against the adds that each replica has heard of, less those that were cancelled. */
import {
  arg,
  awkward,
  call,
  type CallTable,
  defineSpec,
  equal,
  longScripts,
  scripts,
  stringify,
  within,
} from "kata/harness";
import type * as Stub from "../../../katas/replication/shopping-cart/stub.ts";
import { removalCases } from "./cases.ts";
import {
  afterTurns,
  crowd,
  lookalikes,
  obeysLaws,
  ODD_REPLICAS,
  REPLICAS,
  showsWhatItHeard,
  story,
  thenMerged,
  traffic,
} from "../crdts/judges.ts";
import { type Kind, network } from "../crdts/network.ts";

const quantity = arg.wide(arg.oneOf([1, 2, 5], [2 ** 31, 2 ** 32 + 1]), awkward.count(1, 1e12));
const among = (names: string[], sku = arg.key(["milk", "tea"])): CallTable => ({
  add: [6, arg.each(names), sku, quantity],
  remove: [4, arg.each(names), sku],
  setQuantity: [3, names, sku, arg.oneOf([3, 1, 0], [2 ** 32 + 1])],
  ...traffic(names),
});
/** Without the sweep, which would take most of the time that a spec has. */
const mixed = scripts<object>({ writes: among(REPLICAS) }).withoutSweep();

const SHARED = [call("add", "a", "milk", 2), call("send", "a", "b")];
const [aRemoves, bRemoves] = [call("remove", "a", "milk"), call("remove", "b", "milk")];
const aAdds = call("add", "a", "milk", 1);
const bothSend = [call("send", "a", "b"), call("send", "b", "a")];
const REMOVE_CROSSES_ADD = story(...SHARED, bRemoves, aAdds, ...bothSend);
const BOTH_REMOVE = story(...SHARED, aRemoves, bRemoves, ...bothSend, aAdds);
const FULL_CART = story(
  ...Array.from({ length: 300 }, (_, i) => call("add", "a", `sku${i}`, 2 ** 32 + i)),
  ...bothSend,
);
const aSets = call("setQuantity", "a", "milk", 2);
/** Setting the quantity that the cart already shows is a new add too. */
const SETS_THE_SAME = [SHARED, [aSets, call("send", "a", "b")]].map((before) =>
  story(...before, bRemoves, aSets, ...bothSend),
);
const JOINED_NAMES = story(
  call("add", "a", "bc", 1),
  call("add", "ab", "c", 2),
  call("add", "ca", "b", 3),
  call("gather", "a"),
);
const REMOVE_CROSSES_SET = story(
  ...SHARED,
  aRemoves,
  call("setQuantity", "b", "milk", 3),
  ...bothSend,
);

/** `[2 "milk", 1 "tea"]` */
function format(lines: readonly Stub.Line[]): string {
  const sorted = lines.toSorted((a, b) => (a.sku < b.sku ? -1 : 1));
  const amount = (it: unknown): string => (typeof it === "number" ? String(it) : stringify(it));
  return `[${sorted.map((it) => `${amount(it.quantity)} ${JSON.stringify(it.sku)}`).join(", ")}]`;
}

function cartsOf({ Cart, reconcile }: typeof Stub): Kind<Stub.Cart> {
  return {
    open: (name, state) => new Cart(name, state),
    merge(cart, states, name) {
      const own = JSON.parse(JSON.stringify(cart.state())) as Stub.Json;
      return new Cart(name, JSON.parse(JSON.stringify(reconcile([...states, own]))) as Stub.Json);
    },
    show: (cart) => format(cart.lines()),
  };
}

defineSpec<typeof Stub>("shopping-cart", ({ Cart, reconcile }, check) => {
  const carts = cartsOf({ Cart, reconcile });
  const likeModel = showsWhatItHeard(carts, (edits) => {
    const sums = new Map<string, number>();
    for (const { args } of edits) {
      const [sku, units = 0] = args as [string, number?];
      if (units > 0) sums.set(sku, (sums.get(sku) ?? 0) + units);
    }
    return format([...sums].map(([sku, sum]) => ({ sku, quantity: sum })));
  });

  check.referee(
    "one-device",
    {
      claim: "alone, a cart adds, removes and sets quantities",
      rule: [1, 3],
      points: 10,
      runs: 20,
    },
    mixed.with({ writes: among(["a"]) }).only("add", "remove", "setQuantity"),
    likeModel,
  );

  check.referee(
    "no-lost-add",
    { claim: "a merged cart counts every add once", rule: [1, 4], points: 15, runs: 30 },
    mixed.only("add", "send"),
    likeModel,
  );

  check.referee(
    "no-ghosts",
    {
      claim: "a remove takes away the units that it saw, for good, and no others",
      rule: [2, 4],
      points: 25,
      runs: 40,
      cases: removalCases({ Cart, reconcile }),
      once: [REMOVE_CROSSES_ADD, BOTH_REMOVE],
    },
    mixed.only("add", "remove", "send", "resend"),
    likeModel,
  );

  check.referee(
    "merge-laws",
    {
      claim: "the order, grouping and repeats of siblings do not matter",
      rule: 4,
      points: 12,
      runs: 8,
    },
    thenMerged(mixed.only("add", "remove", "send").with({ maxSteps: 8 })),
    obeysLaws(carts),
  );

  check.referee(
    "matches-model",
    {
      claim: "a cart shows the adds that it has heard of and that are not cancelled",
      rule: [3, 4, 5],
      points: 18,
      runs: 50,
      once: [
        REMOVE_CROSSES_SET,
        FULL_CART,
        longScripts(mixed, 300),
        crowd(["milk", 1], aRemoves),
        ...lookalikes(["milk", 1], (name) => call("remove", name, "milk")),
        ...SETS_THE_SAME,
        JOINED_NAMES,
      ],
    },
    mixed,
    likeModel,
  );

  check.vector(
    "small-state",
    { claim: "a state keeps no record of each removed add", rule: [4, 6], points: 10 },
    [{ adds: 0 }, { adds: 1_000 }],
    ({ adds }) => {
      if (adds === 0)
        return equal(new Cart("a", reconcile([])).lines(), [], "the lines of reconcile([])");
      const last = afterTurns(carts, adds, (cart, i) => {
        cart.add(`sku${i % 20}`, 1);
        cart.remove(`sku${i % 20}`);
      });
      const { length } = JSON.stringify(last.state());
      within(length, 1, 8_000, `characters in a state, after ${adds} adds that were all removed`);
    },
  );

  check.referee(
    "odd-names",
    {
      claim: "any string can be a SKU or name a replica",
      rule: 8,
      points: 3,
      runs: 20,
      polish: true,
    },
    mixed.with({ writes: among(ODD_REPLICAS, arg.key(["__proto__", "constructor", "a:b"])) }),
    likeModel,
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change a cart", rule: 8, points: 4, runs: 15, polish: true },
    mixed.with({ maxSteps: 12 }),
    { exports: { Cart, reconcile }, subject: (it) => network(cartsOf(it)) },
  );

  check.refuses(
    "bad-input",
    { claim: "a bad quantity is refused and changes nothing", rule: 7, points: 3, polish: true },
    {
      given: () => {
        const cart = new Cart("a");
        cart.add("milk", 2);
        return cart;
      },
      unchanged: carts.show,
      RangeError: [
        ...[0, -1, 1.5, NaN, Infinity].map((bad) => call("add", "milk", bad)),
        ...[-1, 1.5, NaN].map((bad) => call("setQuantity", "milk", bad)),
      ],
    },
  );
});
