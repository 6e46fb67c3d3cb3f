import { parseWorksheet } from "../../../../graders/designs/index.ts";
import { type FriendResult, type RoundTerms, termsKey } from "../../../../graders/rounds/index.ts";
import { readPasted, refusal } from "./message-text.ts";

export interface SentDesign {
  readonly sheet: string;
  readonly isTwisted: boolean;
}

const NEW_GUIDE =
  "Ask the candidate for the link or file of the interview that they are in now, and open that.";
const NEW_DESIGN = 'Ask the candidate to press "Send my design", and paste that message.';

/**
 * Reads the design from a pasted message or a whole worksheet.
 * @throws WorkspaceError unless it belongs to this mock interview
 */
export async function expectDesign(text: string, ours: RoundTerms): Promise<SentDesign> {
  const { front } = parseWorksheet(text);
  if (front !== undefined) {
    const { system, set: overrides } = front;
    requireSameRound("design", { ...ours, system, overrides }, ours, NEW_GUIDE);
    return { sheet: text, isTwisted: false };
  }
  const message = await readPasted(text);
  if (message.kind !== "design") throw refusal("This message holds no design.", NEW_DESIGN);
  requireSameRound("design", message.round, ours, NEW_GUIDE);
  requireOwnSheet(message.sheet, ours);
  return message;
}

/** @throws WorkspaceError unless the worksheet is for this interview's design problem */
export function requireOwnSheet(sheet: string, ours: RoundTerms): void {
  const { front } = parseWorksheet(sheet);
  if (front?.system !== ours.system)
    throw refusal("The worksheet in this message does not belong to this interview.", NEW_DESIGN);
}

/** @throws WorkspaceError unless the text holds the result of this mock interview */
export async function expectResult(text: string, ours: RoundTerms): Promise<FriendResult> {
  const message = await readPasted(text);
  if (message.kind !== "result")
    throw refusal(
      "This message holds no feedback.",
      'Ask your friend to press "Send my feedback" under Feedback on their page, and paste that message.',
    );
  const next =
    "Open that interview under Progress and paste it there, or ask for this interview's.";
  requireSameRound("feedback", message.round, ours, next);
  const { kind: _, ...result } = message;
  return result;
}

function requireSameRound(
  what: "design" | "feedback",
  theirs: RoundTerms,
  ours: RoundTerms,
  next: string,
): void {
  if (termsKey(theirs) === termsKey(ours)) return;
  if (theirs.system !== ours.system)
    throw refusal(
      `This ${what} is for ${theirs.system}, but this interview is on ${ours.system}.`,
      next,
    );
  throw refusal(
    `This ${what} is for another interview (${termsText(theirs)}) than this one (${termsText(ours)}).`,
    next,
  );
}

function termsText({ seed, level, minutes, version, overrides }: RoundTerms): string {
  const changed = Object.entries(overrides).map(([name, value]) => `${name}=${value}`);
  return [`interview ${seed}`, level, `${minutes} minutes`, `version ${version}`, ...changed].join(
    ", ",
  );
}
