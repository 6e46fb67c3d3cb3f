import { readdirSync, renameSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { folderWith } from "../../../graders/fixtures/folder-with.ts";
import { SIMILAR_NAMES } from "../../../graders/fixtures/similar-names.ts";
import { share } from "../../../graders/fixtures/sample-shares.ts";
import { previousShare, writeShare } from "../../../graders/study/index.ts";
import { PACKAGE_ROOT } from "../../../graders/files/index.ts";
import { addShares, removeAddedShare } from "./add-shares.ts";
import { gatherShares } from "./gather-shares.ts";

const NOW = new Date("2021-01-01");

function workspace() {
  const cwd = folderWith({ ".kata/history.ndjson": "" });
  return { cwd, root: PACKAGE_ROOT, packs: [], now: () => NOW } as never as Parameters<
    typeof addShares
  >[0];
}

const workOf = (day: number) => ({ ...share(""), sharedAt: `2020-01-0${day}T10:00:00Z` });

/** Gives the one share in a folder the file names that release 0.6.0 gave it. */
function renameAsReleased(folder: string, member: string) {
  const name = member
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}]+/gu, "-")
    .replace(/-$/, "");
  for (const file of readdirSync(folder))
    renameSync(join(folder, file), join(folder, file.replace(/^[^.]+/, name)));
}

/** Each share in a folder, as its member and its day of the month. */
async function sharesIn(folder: string) {
  const { shares, leftOut } = await gatherShares(workspace(), [folder]);
  expect(leftOut).toEqual([]);
  return shares.map(({ as, sharedAt }) => `${as} ${new Date(sharedAt).getUTCDate()}`).toSorted();
}

test.for([
  ["Ada L.", "ada-l"],
  ["रीमा शर्मा", "रीमा-शर्मा"],
  ["José".normalize("NFD"), "josé"],
  ["Ada ❤️", "ada"],
] as const)("%s shares as %s.kata.json", ([as, name]) => {
  const ctx = workspace();
  expect(writeShare(ctx, workOf(1), { as }).file).toBe(join(ctx.cwd, `${name}.kata.json`));
});

test.for(SIMILAR_NAMES)(
  "%s and %s share one folder, also after an upgrade",
  async ([one, other]) => {
    const [first, second, to] = [workspace(), workspace(), folderWith({})];
    writeShare(first, workOf(1), { as: one, to });
    renameAsReleased(to, one);
    expect(() => writeShare(workspace(), workOf(2), { as: one, to })).toThrow("another workspace");

    writeShare(second, workOf(2), { as: other, to, replace: true });
    expect(await sharesIn(to)).toEqual([`${one} 1`, `${other} 2`].toSorted());
    writeShare(first, workOf(3), { as: one, to });
    expect(await sharesIn(to)).toEqual([`${one} 3`, `${other} 2`].toSorted());
  },
);

test("a single file under its former name is the previous share", () => {
  const ctx = workspace();
  const { file } = writeShare(ctx, workOf(1), { as: "रीमा" });
  renameSync(file, join(ctx.cwd, "र-म.kata.json"));
  expect(previousShare(ctx, "रीमा", undefined)?.as).toBe("रीमा");
  expect(previousShare(ctx, "रोमा", undefined)).toBeUndefined();
});

test.for(SIMILAR_NAMES)(
  "%s and %s are added and removed apart, also after an upgrade",
  async ([one, other]) => {
    const ctx = workspace();
    const folder = join(ctx.cwd, ".kata/group");
    const add = (as: string, day: number) => {
      const { file: _, ...main } = { ...workOf(day), as };
      return addShares(ctx, [{ name: "share", bytes: Buffer.from(JSON.stringify(main)) }]);
    };
    await add(one, 2);
    renameAsReleased(folder, one);
    removeAddedShare(ctx, one);
    expect(await sharesIn(folder)).toEqual([]);

    await add(one, 2);
    renameAsReleased(folder, one);
    removeAddedShare(ctx, other);
    expect(await add(other, 3)).toMatchObject({ replacing: [], leftOut: [] });
    expect(await add(one, 1)).toMatchObject({ shares: [] });
    expect(await add(one, 4)).toMatchObject({ replacing: [{ as: one }], leftOut: [] });
    expect(await sharesIn(folder)).toEqual([`${one} 4`, `${other} 3`].toSorted());
  },
);
