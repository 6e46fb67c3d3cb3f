import { expect, test } from "vitest";
import { scaffoldSystem } from "../../../fixtures/scaffold-system.ts";
import { checkFollowUpIds, missingOptionLetters } from "./lasting-ids.ts";

const followUp = { ask: "Do the notes fit on one machine?", listenFor: ["no"], level: "mid" };

test("two follow-ups of a system cannot have one ID", () => {
  const followUps = [{ ...followUp, id: "fit" }];
  const sections = ["estimates", "api"].map((id) => ({ id, followUps }));
  expect(checkFollowUpIds(scaffoldSystem({ sections }))).toMatchObject([
    { place: ["sections", "api", "followUps", 0, "id"], message: expect.stringContaining('"fit"') },
  ]);
});

test("a follow-up without an ID gets a remark with the ID that 0.5.0 stored it under", () => {
  const system = scaffoldSystem({ sections: [{ id: "api", followUps: [followUp] }] });
  expect(checkFollowUpIds(system)).toMatchObject([
    { message: 'Add "id": "e4254839" to this follow-up.', isRemark: true },
  ]);
});

function withLetters(...letters: (string | undefined)[]) {
  const { design } = scaffoldSystem();
  const options = letters.map((letter, at) => ({ letter, text: `written ${at + 1}` }));
  const questions = { lost: { ask: "What now?", options } };
  const { design: task } = scaffoldSystem({ design: { ...design, questions } });
  return task!.questions["lost"]!.options.map(({ text }) => text);
}

test("an option has its own letter, or else that of its place", () => {
  expect(withLetters("c", "a", "b")).toEqual(["written 2", "written 3", "written 1"]);
  expect(withLetters(undefined, undefined, undefined)[0]).toBe("written 1");
});

test.each([
  ["a", "a", "b"],
  ["a", "b", "d"],
  ["a", "b", undefined],
])("the letters %s, %s and %s are refused", (...letters) => {
  expect(() => withLetters(...letters)).toThrow(/must each have a letter of their own/);
});

test("a ticked question without letters gets a remark, and a question at a step gets none", () => {
  const scaffold = scaffoldSystem();
  expect(missingOptionLetters(scaffold)).toEqual([]);
  const options = ["one", "two", "three"].map((id) => ({ id, text: id }));
  const ticked = { ask: "What now?", options };
  const questions = { ticked, atStep: { ...ticked, at: [{ step: "write notes" }] } };
  const system = scaffoldSystem({ design: { ...scaffold.design, questions } });
  expect(missingOptionLetters(system)).toMatchObject([
    { place: ["design", "questions", "ticked", "options"], isRemark: true },
  ]);
});
