import { join } from "node:path";
import { expect, test } from "vitest";
import { folderWith } from "../../../graders/fixtures/folder-with.ts";
import { zipOf } from "../../../graders/fixtures/zip-of.ts";
import { testWorkspace } from "../../dev/e2e/test-workspace.ts";
import { gatherShares, newestShares } from "./gather-shares.ts";

const HEAD = { schemaVersion: 1, as: "Pia", sharedAt: "2020-01-01T10:00:00Z", grades: [] };
const REST = { schemaVersion: 1, grades: [], mocks: [], designs: [{ system: "uber", sheet: "" }] };
const [MAIN, DETAILS] = [JSON.stringify(HEAD), JSON.stringify(REST)];
const SINGLE = JSON.stringify({ ...HEAD, schemaVersion: 2, details: REST });

async function gather(files: Parameters<typeof folderWith>[0], named = "") {
  const found = await gatherShares({} as never, [join(folderWith(files), named)]);
  const { shares, leftOut } = newestShares(found, new Date("2021-01-01"));
  return {
    members: shares.map(({ as, designs = [] }) => `${as}: ${designs.length}`),
    warnings: leftOut.map(({ why }) => why),
  };
}

const WHOLE = { members: ["Pia: 1"], warnings: [] };

test.for<[string, string]>([
  ["p.kata - Copy.json", "p.kata-details - Copy.json"],
  ["p.kata 2.json", "p.kata-details 2.json"],
  ["p.kata.json.txt", "p.kata-details.json.txt"],
  ["p_kata", "p_kata-details"],
  ["p.kata (1).json", "p.kata-details.json"],
  ["DOC-0001", "DOC-0002"],
])("%s and %s are one share, in a folder, in a zip and on the Group page", async (names) => {
  const files = { [names[0]]: MAIN, [names[1]]: DETAILS };
  expect(await gather(files)).toEqual(WHOLE);
  expect(await gather({ attachment: zipOf(files) })).toEqual(WHOLE);
  const { group } = testWorkspace(folderWith({ ".kata/history.ndjson": "" }));
  const dropped = Object.entries(files).map(([name, text]) => ({ name, base64: btoa(text) }));
  expect(await group.add(dropped)).toMatchObject({ added: [{ designs: 1 }], leftOut: [] });
});

test("naming either half of a renamed share names both", async () => {
  const files = { "p.kata 2.json": MAIN, "p.kata-details 2.json": DETAILS };
  for (const name of Object.keys(files)) expect(await gather(files, name)).toEqual(WHOLE);
});

test.for(["p", "DOC-0001.bin", "p.md", "p.zip", "p.kata-details.json"])(
  "a share called %s is found among other files",
  async (name) => {
    const others = { notes: "{ hello", "package.json": "{}", "cv.docx": zipOf({ a: "" }) };
    expect(await gather({ ...others, [name]: `\uFEFF${SINGLE}` })).toEqual(WHOLE);
  },
);

test("a document that is a zip inside is passed over, but a renamed zip is read", async () => {
  const documents = ["uber.vsdx", "ideas.xmind", "board.sketch", "talk.ppsx", "cv.docx"];
  const others = Object.fromEntries(documents.map((name) => [name, zipOf({ "a.json": "{}" })]));
  for (const name of ["DOC-0001.", "file 31.12.2026", "p.zip.1", "p.bin"])
    expect(await gather({ ...others, [name]: zipOf({ "p.kata.json": SINGLE }) })).toEqual(WHOLE);
});

test("a copy without its details does not replace the whole share", async () => {
  const files = { "p.kata - Copy.json": MAIN, "p.kata.json": MAIN, "p.kata-details.json": DETAILS };
  expect((await gather(files)).members).toEqual(["Pia: 1"]);
});

test("details go to nobody if they may be another member's", async () => {
  const half = [expect.stringContaining("only half of a share")];
  expect(await gather({ "p.kata.json": MAIN, "q.kata-details.json": DETAILS })).toEqual({
    members: ["Pia: 0"],
    warnings: half,
  });
  expect(await gather({ a: MAIN, b: MAIN.replace("Pia", "Quin"), c: DETAILS })).toEqual({
    members: ["Pia: 0", "Quin: 0"],
    warnings: half,
  });
});

test("a renamed share that is cut off, or in a subfolder, is named", async () => {
  expect((await gather({ cut: SINGLE.slice(0, -9), "inbox/file": SINGLE })).warnings).toEqual([
    expect.stringContaining("it is a folder"),
    "it is not JSON",
  ]);
});
