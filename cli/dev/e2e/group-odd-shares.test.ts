import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { answerSheet } from "../../../graders/fixtures/answer-sheet.ts";
import { folderWith } from "../../../graders/fixtures/folder-with.ts";
import { zipOf } from "../../../graders/fixtures/zip-of.ts";
import { runCli } from "./run-cli.ts";
import { testWorkspace } from "./test-workspace.ts";

function shareText(as: string, sharedAt = "2020-01-01T10:00:00Z"): string {
  return JSON.stringify({ schemaVersion: 1, as, sharedAt, grades: [] });
}

const upload = (text: string) => [
  { name: "sent.kata.json", base64: Buffer.from(text).toString("base64") },
];

test.each(["2999-01-01T00:00:00Z", "tomorrow"])(
  "a share dated %s does not hide its member's real shares",
  async (date) => {
    const files = { "a.kata.json": shareText("bob", date), "b.kata.json": shareText("bob") };
    const { stderr } = await runCli(folderWith(files), ["group", "compare", "."]);
    expect(stderr).toMatch(/^Left out a\.kata\.json: .*date cannot be right\.\n$/);

    const { group } = testWorkspace(folderWith({ ".kata/history.ndjson": "" }));
    expect((await group.add(upload(files["a.kata.json"]))).added).toMatchObject([
      { isReplacement: false },
    ]);
    expect((await group.add(upload(files["b.kata.json"]))).added).toMatchObject([
      { isReplacement: true },
    ]);
  },
);

test("an added share never overwrites that of a member with a similar name", async () => {
  const { group } = testWorkspace(folderWith({ ".kata/history.ndjson": "" }));
  await group.add(upload(shareText("Sam")));
  expect(await group.add(upload(shareText("sam!")))).toMatchObject({
    added: [],
    leftOut: [{ why: expect.stringContaining('too close to "Sam"') }],
  });
  expect((await group.overview()).comparison.members).toEqual(["Sam"]);
});

test("a zip neither stops the ranking with its many shares, nor loses one without a word", async () => {
  const crowd = Array.from({ length: 501 }, (_, at) => [`${at}.kata.json`, shareText(`${at}`)]);
  const folder = folderWith({
    "crowd.zip": zipOf(Object.fromEntries(crowd)),
    "group.zip": zipOf({
      "one/sam.kata.json": shareText("Sam A"),
      "two/sam.kata.json": shareText("Sam B"),
      "Cy.zip": "",
    }),
  });
  const { stdout, stderr } = await runCli(folder, ["group", "compare", ".", "--json"]);
  expect(JSON.parse(stdout).members).toEqual(["Sam A", "Sam B"]);
  expect(stderr).toContain("crowd.zip: it holds more than 50 shares");
  expect(stderr).toContain("Left out Cy.zip in group.zip");
});

test("a share in two files is read, and sharing again replaces both with one", async () => {
  const own = folderWith({ "worksheets/url-shortener.md": answerSheet() });
  await runCli(own, ["group", "share", "--as", "ada", "--to", "group", "--with-designs"]);
  const [file, second] = ["kata", "kata-details"].map((it) => join(own, `group/ada.${it}.json`));
  const { details, ...main } = JSON.parse(readFileSync(file!, "utf8"));
  writeFileSync(file!, JSON.stringify({ ...main, schemaVersion: 1 }));
  writeFileSync(second!, JSON.stringify(details));
  expect((await runCli(own, ["group", "compare", second!])).stdout).toContain("passes 100");

  await runCli(own, ["group", "share", "--to", "group"]);
  expect(existsSync(second!)).toBe(false);
  expect(JSON.parse(readFileSync(file!, "utf8")).details.designs).toEqual(details.designs);
});
