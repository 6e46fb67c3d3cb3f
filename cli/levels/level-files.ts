import { existsSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import {
  type KataLevel,
  type KataOnDisk,
  canonicalPath,
  createFile,
  exampleTestsFor,
  isOversized,
  isVacant,
  nameOf,
  onlyExamples,
  replaceFile,
  stubParts,
} from "../../graders/index.ts";
import { cannotWrite } from "../workspace/write-problem.ts";
import { additionsText, levelPart } from "./level-statement.ts";

type Kata = Pick<KataOnDisk, "slug" | "paths">;

/** The example tests of one level. */
export function levelExamples(
  { slug, paths }: Kata,
  levels: readonly KataLevel[],
  level: number,
): string {
  const later = stubParts(readFileSync(paths.stub, "utf8"), levels).filter(
    (part) => part.level > level,
  );
  const source = exampleTestsFor(paths, `./${nameOf(slug)}.ts`);
  return onlyExamples(
    source,
    levels[level - 1]?.examples ?? [],
    later.map(({ name }) => name),
  );
}

/**
 * Puts a level beside an attempt: its types, its example tests, and its part at the end of the
 * statement. The candidate's file is never touched, and neither is any other that has content.
 * @throws KataError `cannot-write`
 */
export function writeLevel(
  kata: Kata,
  levels: readonly KataLevel[],
  level: number,
  attempt: string,
): void {
  const dir = dirname(attempt);
  const [module, tests] = levelFileNames(level);
  const files = {
    [module]: levelModule(kata, levels, level, basename(attempt)),
    [tests]: levelExamples(kata, levels, level),
  };
  try {
    for (const [name, text] of Object.entries(files)) {
      if (text !== "") createFile(join(dir, name), text);
    }
    addToStatement(join(dir, "README.md"), levelPart(kata, levels, level));
  } catch (error) {
    throw cannotWrite(dir, error);
  }
}

/** Whether a full disk has left a file of this level empty. One that the user deleted stays away. */
export function hasEmptyFile(level: number, attempt: string): boolean {
  return levelFileNames(level)
    .map((name) => join(dirname(attempt), name))
    .some((file) => existsSync(file) && isVacant(file));
}

function levelFileNames(level: number): [module: string, tests: string] {
  return [`level-${level}.ts`, `level-${level}.test.ts`];
}

function addToStatement(file: string, part: string): void {
  if (isOversized(file)) return;
  const text = existsSync(file) ? readFileSync(file) : Buffer.of();
  const [heading = ""] = part.split("\n");
  if (!text.includes(heading))
    replaceFile(canonicalPath(file), Buffer.concat([text, Buffer.from(`\n${part}`)]));
}

/** New types to import, and in a comment the code to add; "" for a level that adds only rules. */
function levelModule(
  { paths }: Kata,
  levels: readonly KataLevel[],
  level: number,
  attempt: string,
): string {
  const stub = readFileSync(paths.stub, "utf8");
  const isOwnType = ({ isType, owner }: { isType: boolean; owner: string | undefined }): boolean =>
    isType && owner === undefined;
  const types = additionsText(stub, levels, level, isOwnType);
  const code = additionsText(stub, levels, level, (part) => !isOwnType(part));
  if (types + code === "") return "";
  const imports = stubParts(stub, levels)
    .filter(
      ({ name, owner, level: added }) =>
        owner === undefined && added < level && new RegExp(`\\b${name}\\b`).test(types),
    )
    .map(
      (part) =>
        `import type { ${part.name} } from "./${part.level > 1 && part.isType ? `level-${part.level}.ts` : attempt}";`,
    );
  const ofKit = types === "" ? [] : (stub.match(/^import type [^;]*;/gm) ?? []);
  const toAdd =
    code === ""
      ? ""
      : `// Add this to ${attempt}:\n//\n${code.replace(/^(?=.)/gm, " ").replace(/^/gm, "//")}`;
  const blocks = [
    [...ofKit, ...imports].join("\n"),
    types === ""
      ? ""
      : `// Import these with: import type { … } from "./level-${level}.ts";\n\n${types}`,
    toAdd,
  ];
  return `${blocks.filter((block) => block !== "").join("\n\n")}\n`;
}
