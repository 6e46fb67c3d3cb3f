/** Ways to tamper with a valid proof. Some leave it valid: the model decides. */
import fc from "fast-check";
import { equal } from "kata/harness";
import { sha256 } from "kata/kit";
import type * as Stub from "../../../katas/replication/merkle-tree/stub.ts";
import { leafLists, numberedLeaves } from "./inputs.ts";
import { type Bytes, type Inclusion, isProven, joined, rootFrom, sides } from "./model.ts";

export const EDITS: Record<string, Edit> = {
  "no change": (valid) => valid,
  "a bit of the proof flipped": (valid, { which }) => ({
    ...valid,
    proof: flipOne(valid.proof, which),
  }),
  "a bit of the leaf flipped": (valid, { which }) => ({ ...valid, leaf: flip(valid.leaf, which) }),
  "a bit of the root flipped": (valid, { which }) => ({ ...valid, root: flip(valid.root, which) }),
  "two digests swapped": (valid, { which }) => {
    const at = valid.proof.length < 2 ? 0 : which % (valid.proof.length - 1);
    const [a, b] = valid.proof.slice(at, at + 2);
    if (a === undefined || b === undefined) return valid;
    return { ...valid, proof: [...valid.proof.slice(0, at), b, a, ...valid.proof.slice(at + 2)] };
  },
  "another index": (valid, { which }) => ({ ...valid, index: which % (valid.size + 2) }),
  "an index beyond the size": (valid, { which }) => ({
    ...valid,
    index: valid.index + valid.size * (1 + (which % 3)),
  }),
  "another size": (valid, { which }) => ({ ...valid, size: which % (2 * valid.size + 2) }),
  "the last digest missing": (valid) => ({ ...valid, proof: valid.proof.slice(0, -1) }),
  "the first digest missing": (valid) => ({ ...valid, proof: valid.proof.slice(1) }),
  "an extra digest": (valid, { which }) => ({
    ...valid,
    proof: [...valid.proof, which % 2 === 0 ? valid.root : new Uint8Array(32)],
  }),
  "the index and proof of another leaf": (valid, { which, tree }) => {
    const index = which % valid.size;
    return { ...valid, index, proof: tree.proof(index) };
  },
  "an inner node as the leaf": (valid, { which, tree }) => {
    const left = 2 * (which % Math.floor(valid.size / 2));
    if (valid.size < 2 || valid.size % 2 !== 0) return valid;
    const [a, b] = [tree.proof(left + 1)[0], tree.proof(left)[0]];
    if (a === undefined || b === undefined) return valid;
    const proof = tree.proof(left).slice(1);
    return { ...valid, leaf: joined(a, b), index: left / 2, size: valid.size / 2, proof };
  },
  "a short proof, and a matching root": (valid) =>
    withMatchingRoot({ ...valid, proof: valid.proof.slice(0, -1) }),
};

export const ODD_EDITS: Record<string, Edit> = {
  "a short digest": (valid) => ({ ...valid, proof: valid.proof.map((each) => each.slice(0, 31)) }),
  "a longer root": (valid) => ({ ...valid, root: joined(valid.root, Uint8Array.of(0)) }),
  "an empty root": (valid) => ({ ...valid, root: new Uint8Array() }),
  "an invalid index": (valid, { badNumber }) => ({
    ...valid,
    index: badNumber === 0.5 ? valid.index + badNumber : badNumber,
  }),
  "an invalid size": (valid, { badNumber }) => ({
    ...valid,
    size: badNumber === 0.5 ? valid.size + badNumber : badNumber,
  }),
  "a huge tree": (valid, { which }) => {
    const size = 2 ** (31 + (which % 22)) + (which % 3);
    const index = size - 1 - which;
    const proof = sides(index, size).map(() => valid.root);
    const huge = withMatchingRoot({ ...valid, index, size, proof });
    return which % 5 === 0 ? { ...huge, proof: proof.slice(1) } : huge;
  },
  "a digest that is not 32 bytes, and a matching root": (valid, { which }) => {
    const digest = new Uint8Array([5, 0, 31, 33, 64][which % 5]!);
    const proof = valid.proof.map((each, i) => (i === which % valid.proof.length ? digest : each));
    return withMatchingRoot({ ...valid, proof });
  },
};

interface Tampering extends Omit<Choices, "tree"> {
  readonly leaves: readonly Bytes[];
  readonly at: number;
  readonly edit: string;
}

export function tamperings(edits: Record<string, Edit>): fc.Arbitrary<Tampering> {
  return fc.record({
    leaves: fc.oneof(leafLists(1, 4), fc.integer({ min: 1, max: 20 }).map(numberedLeaves)),
    // A negative index is most easily mistaken for leaf 0.
    at: fc.oneof(fc.constant(0), fc.nat(19)),
    edit: fc.constantFrom(...Object.keys(edits)),
    which: fc.nat(300),
    badNumber: fc.constantFrom(0.5, 0.5, -1, -1, Number.NaN, Infinity, -Infinity, 2 ** 53),
  });
}

export function judgeTampering(
  subject: typeof Stub,
  { leaves, at, edit, ...choices }: Tampering,
): void {
  const tree = new subject.MerkleTree([...leaves], sha256);
  const i = at % leaves.length;
  const valid = {
    root: tree.root,
    leaf: leaves[i]!,
    index: i,
    size: leaves.length,
    proof: tree.proof(i),
  };
  const edited = (EDITS[edit] ?? ODD_EDITS[edit]!)(valid, { ...choices, tree });
  const { root, leaf, index, size, proof } = edited;
  const what = `verifyInclusion(root, leaf, ${index}, ${size}, ${proof.length} digests) with ${edit}`;
  const expected = isProven(edited);
  equal(subject.verifyInclusion(root, leaf, index, size, proof, sha256), expected, what);
}

interface Choices {
  readonly which: number;
  readonly badNumber: number;
  readonly tree: { proof(index: number): Bytes[] };
}
type Edit = (valid: Inclusion, choices: Choices) => Inclusion;

function flip(bytes: Bytes, which: number): Bytes {
  return bytes.map((byte, i) => (i === which % bytes.length ? byte ^ (1 << (which % 8)) : byte));
}

function flipOne(proof: readonly Bytes[], which: number): Bytes[] {
  return proof.map((each, i) => (i === which % proof.length ? flip(each, which) : each));
}

function withMatchingRoot(inclusion: Inclusion): Inclusion {
  return { ...inclusion, root: rootFrom(inclusion) };
}
