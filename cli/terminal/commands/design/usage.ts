import { MAX_EVENT_SECONDS, PASS_MARK_PERCENT } from "../../../../graders/designs/index.ts";
import { KataError } from "../../../../graders/model/index.ts";
import { integerFrom } from "../integer-from.ts";
import { collect, JSON_OPTION, SET_OPTION, type Usage } from "../usage.ts";

export const WORKSHEET = {
  name: "worksheet",
  positional: "[problem]",
  summary: "write and grade design-interview worksheets",
  options: [
    {
      flags: "--own <title>",
      help: "start a question of your own, which kata checks against your brief",
    },
    {
      flags: "--for <reader>",
      help: "candidate (default), interviewer, answers, notation, or reviewer: your filled worksheet, for a second opinion",
    },
    {
      flags: "--format <format>",
      help: "md, or html: a whiteboard in one page, which grades and prints, or the page for an interviewer",
      values: ["md", "html"],
    },
    SET_OPTION,
    { flags: "--set-file <file>", help: "values for assumptions from a JSON file" },
    { flags: "--out <file>", help: "write it there instead of in worksheets/; - prints it" },
    { flags: "--hints", help: "add formulas, more estimates and hints for drawing" },
    { flags: "--binary", help: "print KiB, MiB, ... instead of KB, MB, ..." },
    {
      flags: "--level <seniority>",
      help: "for an interviewer: mid, senior (default) or staff",
      values: ["mid", "senior", "staff"],
    },
    {
      flags: "--minutes <n>",
      help: "for an interviewer: 35, 45 (default), 60 or 90",
      parse: integerFrom("worksheet", "--minutes", { min: 1, max: 600 }),
    },
    {
      flags: "--seed <n>",
      help: "for an interviewer: chooses the follow-ups and the twist",
      parse: integerFrom("worksheet", "--seed", { min: 0, max: 2 ** 31 - 1 }),
    },
    JSON_OPTION,
  ],
  examples: [
    "kata worksheet                      all problems",
    "kata worksheet twitter --set dau=100M --set retention=5y",
    "kata worksheet twitter --for answers",
    'kata worksheet --own "Food delivery"',
    "kata worksheet grade worksheets/twitter.md",
  ],
} as const satisfies Usage;

export const WORKSHEET_LIST = {
  name: "list",
  summary: "show all design problems",
  options: [JSON_OPTION],
  examples: ["kata worksheet list"],
} as const satisfies Usage;

export const WORKSHEET_WALK_THROUGH = {
  name: "walk-through",
  positional: "[problem]",
  summary: "read how a design grows, one problem at a time",
  options: [
    {
      flags: "--stage <number>",
      help: "only this stage, with its whole design",
      parse: integerFrom("worksheet walk-through", "--stage", { min: 1, max: 99 }),
    },
    { flags: "--fix", help: "write the stage as a worksheet to fix and grade" },
    {
      flags: "--hint <number>",
      help: "like --fix, with this many hints",
      parse: integerFrom("worksheet walk-through", "--hint", { min: 1, max: 99 }),
    },
    JSON_OPTION,
  ],
  examples: [
    "kata worksheet walk-through twitter",
    "kata worksheet walk-through twitter --stage 3",
  ],
} as const satisfies Usage;

export const WORKSHEET_GRADE = {
  name: "grade",
  positional: "[file]",
  summary: "grade a filled worksheet",
  options: [
    { flags: "--all", help: "print every finding, and how kata has read the worksheet" },
    {
      flags: "--learn <challenge>",
      help: "explain a challenge; before it passes, this counts as help",
    },
    { flags: "--reveal", help: "show the expected answers beside yours" },
    {
      flags: "--replay <which>",
      help: "show the broken and blocked runs of a challenge, a line, a run's ID, or all",
    },
    {
      flags: "--threshold <percent>",
      help: `the passing percentage, not counting skipped optional parts (default: ${PASS_MARK_PERCENT})`,
      parse: integerFrom("worksheet grade", "--threshold", { min: 0, max: 100 }),
    },
    SET_OPTION,
    {
      flags: "--accept <id=line>",
      help: 'dispute a point, citing a line, as in "api.postTweet=120: your reason"; saved next to the file',
      parse: collect,
    },
    { flags: "--reject <id>", help: "withhold credit for a point", parse: collect },
    { flags: "--by <name>", help: "who accepted or rejected it (default: your login name)" },
    {
      flags: "--rulings <file>",
      help: "a coach's overrides for the group; --accept and --reject add to it",
    },
    {
      flags: "--html <file>",
      help: "also write the report as a page where you tick your disputes",
    },
    JSON_OPTION,
  ],
  examples: [
    "kata worksheet grade worksheets/twitter.md",
    "kata worksheet grade twitter --accept api.postTweet=120",
  ],
} as const satisfies Usage;

export const WORKSHEET_INCIDENT = {
  name: "incident",
  positional: "[file] [event]",
  summary: "watch a design go through an incident, second by second",
  options: [
    { flags: "--box <name>", help: "the box that the scenario strikes (default: the busiest)" },
    {
      flags: "--seconds <n>",
      help: "how long the scenario lasts",
      parse: integerFrom("worksheet incident", "--seconds", { min: 1, max: MAX_EVENT_SECONDS }),
    },
    {
      flags: "--times <n>",
      help: "a multiple of the peak, or of a provider's usual time; for reconnect, a share of the devices",
      parse: numberFrom("worksheet incident", "--times", { min: 0.01, max: 1000 }),
    },
    {
      flags: "--policy <settings>",
      help: "try these on top of the worksheet's policy: timeout, retries, backoff, budget, shed, breaker, coalesce, queues",
    },
    { flags: "--hints", help: "add a hint at the remedy" },
    SET_OPTION,
    JSON_OPTION,
  ],
  details: () =>
    [
      "[event] names a failure scenario. The default is all of the problem's own. Others are:",
      "  spike           traffic rises above the peak",
      "  stall           a database stops answering",
      "  failover        a database rejects writes",
      "  cache-restart   a cache comes back empty",
      "  consumers-stop  nobody takes messages from a queue",
      "  slow-provider   a provider answers slowly",
      "  reconnect       all devices connect again at once",
    ].join("\n"),
  examples: [
    "kata worksheet incident worksheets/shopping-cart.md",
    "kata worksheet incident shopping-cart spike --times 3 --seconds 60",
    'kata worksheet incident shopping-cart stall --policy "retries=3, shed=250ms"',
  ],
} as const satisfies Usage;

export const WORKSHEET_VERIFY = {
  name: "verify",
  positional: "[problem]",
  summary: "check the definitions (for authors)",
  options: [JSON_OPTION],
  examples: ["kata worksheet verify", "kata worksheet verify twitter"],
} as const satisfies Usage;

export const WORKSHEET_NEW = {
  name: "new",
  positional: "[name]",
  summary: "start a design problem with an answer (for authors)",
  options: [],
  examples: ["kata worksheet new food-delivery"],
} as const satisfies Usage;

/** Returns a parser for an option that takes a decimal number. The parser throws KataError `bad-option`. */
function numberFrom(
  command: string,
  option: string,
  { min, max }: { readonly min: number; readonly max: number },
): (value: string) => number {
  return (value) => {
    if (Number(value) >= min && Number(value) <= max) return Number(value);
    const why = `use a number from ${min} to ${max}`;
    throw new KataError("bad-option", { option, value: `"${value}"`, why, command });
  };
}
