import { createHash } from "node:crypto";
import { posix } from "node:path";
import { decodeWorksheet } from "../../designs/document/decode-worksheet.ts";
import { parseWorksheet, type Worksheet } from "../../designs/document/parse-worksheet.ts";
import { isDrawn, NO_DESIGN } from "../../designs/document/read-design-parts.ts";
import { rulingsFile } from "../../designs/grading/rulings-file.ts";
import { textOf } from "../../designs/messages/word.ts";
import { withLf } from "../../files/line-endings.ts";
import { abbreviateList } from "../abbreviate-list.ts";
import type { Remark } from "../class-state.ts";
import type { Found } from "./find-attempt.ts";
import type { StudentFiles } from "./read-student-files.ts";
import { looksLikeSheet } from "./sheet-files.ts";

/** What kata writes with our design in it. */
const OURS =
  /\.(?:answers|interviewer|reviewer)\.md$|(?:^|\/)worksheets\/(?:walk-throughs|systems)\//;
const OF_A_ROUND = /(?:^|\/)(?:mocks|interviews)\/[^/]+\//;

interface Sheet extends Worksheet {
  readonly path: string;
  readonly text: string;
}

/** Returns a function that finds a student's sheet for a system by its front matter, whatever its name. */
export function sheetFinder(files: StudentFiles): (system: string) => Found {
  const all = [...files].flatMap(([path, content]): Sheet | [] => {
    if (typeof content === "string" || !looksLikeSheet(content)) return [];
    const text = withLf(decodeWorksheet(content));
    return { ...parseWorksheet(text), path, text };
  });
  return (system) => {
    const own = all.filter(({ front, path }) => front?.system === system && !OURS.test(path));
    const worked = own.filter(hasWork);
    const whole = worked.filter(({ path }) => !OF_A_ROUND.test(path));
    const [sheet, ...rivals] =
      [
        whole.filter(({ path }) => `/${path}`.endsWith(`/worksheets/${system}.md`)),
        whole.filter(({ path }) => posix.basename(path) === `${system}.md`),
        whole,
        // A round's folder has its date in its name, so this is the latest.
        worked.filter(({ path }) => path.endsWith("/worksheet.md")).slice(-1),
      ].find((found) => found.length > 0) ?? [];
    if (sheet === undefined) return whyNone(files, all, own, system);
    const rival = rivals.find(({ text }) => text !== sheet.text);
    if (rival !== undefined) {
      const note = `${sheet.path} and ${rival.path} differ, and either could be meant.`;
      return { status: "refused", note };
    }
    return taken(files, sheet, whole);
  };
}

function taken(files: StudentFiles, { path, text }: Sheet, candidates: readonly Sheet[]): Found {
  const notes = new Map<Remark, string>();
  const copies = candidates.filter((it) => it.text !== text).map((it) => it.path);
  if (copies.length > 0)
    notes.set(
      "second-copy",
      `Graded ${path}, and not the other sheet in ${abbreviateList(copies)}.`,
    );
  if (OF_A_ROUND.test(path))
    notes.set("from-round", `There is no other sheet, so ${path} was graded.`);
  const claims = claimsIn(files.get(rulingsFile(path)));
  if (claims.length > 0)
    notes.set(
      "claims",
      `These claims count only if the teacher accepts them: ${abbreviateList(claims)}.`,
    );
  const hash = createHash("sha256").update(text).digest("hex");
  return {
    file: path,
    snapshot: { files: [[path, Buffer.from(text)]], hash },
    note: [...notes.values()].join(" ") || undefined,
    remarks: [...notes.keys()],
  };
}

function whyNone(
  files: StudentFiles,
  all: readonly Sheet[],
  own: readonly Sheet[],
  system: string,
): Found {
  const damaged = all.find(
    ({ front, path }) => front === undefined && !OURS.test(path) && !OF_A_ROUND.test(path),
  );
  const [problem] = damaged?.problems ?? [];
  if (damaged !== undefined && problem !== undefined)
    return {
      status: "refused",
      note: `${damaged.path}, line ${problem.line}: ${textOf(problem, "terminal")}`,
    };
  const refused = [...files].find(([, content]) => typeof content === "string");
  if (refused !== undefined) return { status: "refused", note: `${refused.join(" ")}.` };
  const ours = all.find(({ front }) => front?.system === system);
  const other = all.find(({ front, path }) => front !== undefined && !OURS.test(path));
  const notes = [
    own[0] && `Nothing is filled in on ${own[0].path}.`,
    ours &&
      `${ours.path} is a copy of the model answer, and there is no other sheet for ${system}.`,
    other &&
      `No file is a sheet for ${system}. ${other.path} is for ${other.front?.system.slice(0, 40)}.`,
  ];
  return { status: "missing", note: notes.find(Boolean) ?? `No file is a sheet for ${system}.` };
}

/** Opening a task in the app writes a blank sheet, which is not an attempt. */
function hasWork({ rows, slots, design = NO_DESIGN }: Worksheet): boolean {
  return (
    isDrawn(design) ||
    [...rows.values()].some(({ answer, how }) => answer + how !== "") ||
    [...slots.values()].some(({ body }) => body.trim() !== "")
  );
}

function claimsIn(content: Buffer | string | undefined): string[] {
  try {
    const rulings = JSON.parse(String(content)) as readonly Record<string, unknown>[];
    const ids = rulings.filter(({ ruling }) => ruling === "accept").map(({ id }) => String(id));
    return [...new Set(ids)].filter((id) => /^[\w.-]{1,60}$/.test(id));
  } catch {
    return [];
  }
}
