/** Scripts of moves for `collaborative-text`. */
import fc from "fast-check";
import { inSwarm, type Script } from "kata/harness";
import { type Move, move, type Setup } from "./session.ts";

type Scripts = fc.Arbitrary<Script<Setup, Move>>;

const TWO = ["Ann", "Ben"];
const THREE = ["Ann", "Ben", "Cy"];
const PEOPLE = inSwarm(
  fc.constantFrom(TWO, THREE, THREE),
  fc.constantFrom(THREE, ["ann", "Ben", "Ann", "Anna"], ["u9", "u10", "u2", "U2", "u3"]),
);

const who = inSwarm(fc.nat(2), fc.nat(4));
/** Mostly small, so that edits meet at the same place. */
const pick = fc.oneof({ withCrossShrink: true }, fc.nat(2), fc.nat(30));

/**
 * Not `scripts`, which prints the arguments that it drew: a valid index depends on what the replica
 * shows by then, and a failure must print the actual call.
 */
function moves(kinds: Move["kind"][], maxLength: number, minLength = 0): fc.Arbitrary<Move[]> {
  const one = fc.tuple(
    fc.constantFrom(...kinds),
    who,
    pick,
    inSwarm(fc.constantFrom(1, 1, 2, 3), fc.constantFrom(1, 1, 2, 4, 5)),
  );
  const all = fc.array(one, { minLength, maxLength, size: "max" });
  return all.map((drawn) => drawn.map((args) => move(...args)));
}

function script(names: string[], ...steps: Move[]): Script<Setup, Move> {
  return { setup: { names }, steps };
}

const edits = moves(["insert", "insert", "delete"], 20);
export const alone: Scripts = edits.map((steps) => script(["Ann"], ...steps));

/** No message comes twice, or before one that its sender had received. */
export const inOrder: Scripts = fc
  .tuple(PEOPLE, moves(["insert", "insert", "delete", "catch up", "catch up"], 25))
  .map(([names, steps]) => script(names, ...steps, move("finish")));

export function anyOrder(people = PEOPLE, maxLength = 25): Scripts {
  const steps = moves(["insert", "insert", "delete", "receive", "receive", "catch up"], maxLength);
  return fc
    .tuple(people, steps, fc.nat(1))
    .map(([names, drawn, order]) => script(names, ...drawn, move("finish", 0, order)));
}

/** All share a text with gaps in it. Then each types a word in pieces, most at the same place. */
export const words: Scripts = fc
  .tuple(PEOPLE, moves(["insert", "delete", "catch up"], 6), pick, moves(["type on"], 10))
  .map(([names, before, place, typing]) => {
    const at = (it: Move): number => (it.pick > 20 ? it.pick : place);
    const placed = typing.map((it) => move("type on", it.who, at(it), it.count));
    return script(names, ...before, move("finish"), ...placed, move("finish"));
  });

const shared = [move("insert", 0, 0, 2), move("finish")];
export const TYPED_INTO_A_DELETE: Scripts = fc.constant(
  script(TWO, ...shared, move("delete", 0, 0, 2), move("insert", 1, 1), move("finish")),
);

/** Everyday names that run into a number after them. */
export const NUMBERED_NAMES: Scripts = fc.constant(
  script(["u1", "u11"], move("insert", 0, 0, 12), move("insert", 1), move("finish")),
);

/** The 11th character of "a" and the first of "1a" or "a1" get the same ID if name and number are glued. */
export const GLUED_NAMES: Scripts[] = ["1a", "a1"].map((name) =>
  fc.constant(script(["a", name], move("insert", 0, 0, 12), move("insert", 1), move("finish"))),
);

/** `localeCompare` calls these two spellings of "é" equal, so it leaves their tie unbroken. */
export const LOOKALIKE_NAMES: Scripts = fc.constant(
  script(["\u00e9", "e\u0301"], move("insert", 0), move("insert", 1), move("finish")),
);
