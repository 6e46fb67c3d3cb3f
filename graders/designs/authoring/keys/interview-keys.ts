import { Clarification, Rubric, Section, Twist } from "../../problem/interview-parts.ts";
import { Bottleneck, Decision } from "../../problem/system.ts";
import { type DescribedPart, part, SOURCE } from "./part.ts";
import { WrittenSection } from "./written-definition.ts";

const SKILL =
  "The skill that it trains: `estimating`, `apis`, `data-modeling`, `bottlenecks`, `caching`, `partitioning`, `replication`, `queues`, `retries` or `races`.";

export const INTERVIEW_PARTS: readonly DescribedPart[] = [
  part("Clarification", Clarification, {
    ask: "The question that a candidate might ask: `Can notes be shared?`",
    any: 'Keywords that identify the question, however it is put: `["shar*", "public"]`. A `*` matches any word ending.',
    answer:
      "What the interviewer says. It must make sense without the question: `Notes are private.`",
  }),
  part("Decision", Decision, {
    id: "A name by which deep dives refer to this decision, such as `store`.",
    question: "What has to be decided: `Which store?`",
    options: "The options that a good engineer would weigh.",
    choice: "The `name` of the option that your answer takes, exactly as it is written there.",
    because:
      'Your reason, to complete "Our choice: …, because": `lists by user are one query each`.',
    deep: "Set it if the decision deserves a deep dive. If none has it, the first decision counts as deep.",
    followUps: "Further questions about this decision, for the interviewer.",
    skill: SKILL,
    source: SOURCE,
  }),
  part("Option of a decision", Decision.shape.options.element, {
    name: "A short name: `Key-value`.",
    pro: 'What speaks for it, as phrases: `["splits by itself"]`.',
    con: "What speaks against it, as phrases. The answer key names the first as the price of your choice.",
    pickWhen:
      'When it is the right choice, to complete "choose it when": `every access is by one key`.',
    shownBy:
      "Conditions that show that a design has taken this option. If all of them hold, the interviewer asks why. The first condition names the place on the board.",
  }),
  part("Bottleneck", Bottleneck, {
    id: "A name for it, such as `dbDown`.",
    say: "What goes wrong, as a sentence: `The database goes down.`",
    fixes:
      'What you do about it, each to complete "We answer with": `["a replica that takes over"]`.',
    source: SOURCE,
  }),
  part("Twist", Twist, {
    say: "What the interviewer announces: `Ten times as many users.`",
    set: 'The new values of assumptions, written like their `value`: `{ "dau": "100M" }`.',
    changes:
      "The estimates that the twist changes. Verification checks that each of them does change. The list may be empty.",
    answer: "How your design copes with it.",
    at: "When the twist comes, as a share of the interview's length, from 0 to 1.",
  }),
  part("Section", WrittenSection, {
    id: "The section of the interview that you add to.",
    followUps: "Your own questions. They are asked before the four general ones of this section.",
    minutes:
      "How long the section takes. The eight sections must add up to 45 minutes, so shorten one if you lengthen another.",
    prompt: "What the interviewer says to open the section, instead of kata's text.",
    watch:
      "What the interviewer watches for, instead of kata's list. A candidate who asks for a hint gets one of these.",
    redFlags: "The warning signs that the interviewer's script lists, instead of kata's.",
  }),
  part("Follow-up", Section.shape.followUps.element, {
    ask: "The question: `Two tabs save at once. What happens?`",
    listenFor:
      "The points of a good answer. In a drill, the user ticks off those that they made, so write each as a whole statement.",
    level: "The lowest seniority at which a candidate is asked this.",
    staffTopic:
      "Marks a topic that your answer expects of a staff candidate, whatever its `level`, and says what it is about. Defend asks a staff candidate all of them.",
    answer: "What a strong candidate would say. The report of an interview shows it.",
    id: "A name in kebab-case. A drill's answers are stored under it, so never change it. Without it, the ID is a hash of the question, which verification tells you to write here.",
    context:
      "What a drill says before the question, since no mock interview leads up to it there. By default, the first sentence of the definition's `prompt`.",
    askAlone:
      "The question as a drill asks it, if `ask` only makes sense in a mock interview, or does not ask for all of `listenFor`.",
    skill: SKILL,
    needs:
      'What the question takes for granted. It is asked only if the candidate\'s worksheet meets all these conditions: `[{ "step": "read notes", "at": ["cache"] }]`.',
    when: "Asks the question first, but only while a row or a slot of the worksheet is empty: `blank(storage)`.",
    shared: "Set it if the question fits any problem. It is then asked after the others.",
  }),
  part("Rated skill", Rubric, {
    id: "A name under which ratings are stored, such as `tradeOffs`.",
    label: "What the report calls the skill.",
    anchors: "Four texts: the behavior that earns a rating of 1, 2, 3 and 4.",
    expect: "The rating that is expected at each seniority.",
  }),
  part("Expected ratings", Rubric.shape.expect, {
    mid: "The rating, from 1 to 4, that is expected of a mid-level candidate.",
    senior: "The rating, from 1 to 4, that is expected of a senior candidate.",
    staff: "The rating, from 1 to 4, that is expected of a staff candidate.",
  }),
];
