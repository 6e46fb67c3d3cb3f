import { readIndex } from "../../../graders/katas/index.ts";
import { KataError } from "../../../graders/model/index.ts";
import type { CliContext } from "../../context.ts";
import type { Meaning } from "./find-meanings.ts";

/** Says that the name also has a worksheet, and how to do the same with that. */
export function worksheetNote(command: string, design: Meaning): string {
  const fact = design.isBegun ? "You have begun a" : "There is also a design";
  return `${fact} worksheet with this name: ${worksheetCommand(command, design)}`;
}

/** Says that the user has begun a coding kata of this name, and how to grade it. */
export function kataNote({ slug }: Meaning): string {
  return `You have begun a coding kata with this name: kata grade ${slug}`;
}

/** The error of a command for katas that was given a worksheet's name. */
export async function onlyWorksheet(
  ctx: CliContext,
  command: string,
  design: Meaning,
): Promise<KataError> {
  const { slug } = design;
  const similar = (await readIndex(ctx)).find((kata) => kata.slug.startsWith(`${slug}-`));
  const suggestion = [
    ` That is a design worksheet: ${worksheetCommand(command, design)}`,
    ...(similar === undefined ? [] : [`Or did you mean the coding kata ${similar.slug}?`]),
  ].join("\n");
  return new KataError("unknown-kata", { slug, suggestion });
}

/** The error of a command for worksheets that was given a kata's name. */
export function onlyKata(name: string, { slug, isBegun }: Meaning): KataError {
  const suggestion = ` That is a coding kata: kata ${isBegun ? "grade" : "start"} ${slug}`;
  return new KataError("unknown-system", { slug: name, suggestion });
}

/** The nearest thing to `command` that can be done with a worksheet. */
function worksheetCommand(command: string, { slug, isBegun }: Meaning): string {
  if (command === "mock") return `kata mock --format design --task ${slug}`;
  if (command === "watch" || command === "open") return `kata open designs/${slug}`;
  if (command === "review") return `kata worksheet ${slug} --for answers`;
  if (["hint", "show", "history"].includes(command) || (command === "grade" && isBegun))
    return `kata ${command} designs/${slug}`;
  if (command.startsWith("practice")) return `kata practice flaws ${slug}`;
  return isBegun ? `kata worksheet grade ${slug}` : `kata worksheet ${slug}`;
}
