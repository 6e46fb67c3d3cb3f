import { resultLook } from "../../../../graders/rounds/index.ts";
import type { Debrief, Summary } from "../../../../graders/study/index.ts";
import { escapeMarkdown as escape } from "./report-markdown.ts";

/** The first page of a round's report. */
export function debriefMarkdown(debrief: Debrief): string[] {
  const {
    headline,
    computed,
    notJudged,
    unanswered,
    verdict,
    basics = [],
    challenges = [],
  } = debrief;
  const results = [...basics, ...challenges].map(({ title, finding = "", ...result }) =>
    `**${resultLook(result).label}:** ${escape(`${title}. ${finding}`)}`.trim(),
  );
  const computedItems = computed.map(({ title, items, finding }) =>
    [`**${title}:** ${escape(items.join("; ")).replace(/(?<![?…])$/, ".")}`, escape(finding ?? "")]
      .join(" ")
      .trim(),
  );
  return [
    `**${headline}**`,
    ...(verdict === undefined ? [] : [escape([verdict.rule, ...verdict.missing].join(" "))]),
    ...resultMarkdown(debrief),
    ...section("Challenges", results),
    ...section("What kata computed", computedItems),
    ...section("What kata did not judge", notJudged.map(escape)),
    ...section("Left unanswered", unanswered.map(escape)),
    ...practiceMarkdown(debrief),
  ];
}

export function resultMarkdown({ design, conversation, opinions, verdict }: Debrief): string[] {
  return section("Result", [
    summaryText(design),
    summaryText(
      verdict === undefined ? conversation : { title: conversation.title, text: conversation.text },
    ),
    ...opinions.map(({ title, text }) => `**${escape(title)}:** ${escape(text)}`),
  ]);
}

export function practiceMarkdown({ practice }: Debrief): string[] {
  const items = practice.map(
    ({ title, why, action, command }, at) =>
      `${at + 1}. **${escape(title)}.** ${escape(why)}  \n   ${escape(action)}: \`${command}\``,
  );
  return items.length === 0 ? [] : ["## What to practice", items.join("\n")];
}

function summaryText({ title, figure, text }: Summary): string {
  return figure === undefined
    ? `**${title}.** ${text}`
    : `**${title}: ${figure.count} of ${figure.of} ${figure.unit}.** ${text}`;
}

function section(title: string, items: readonly string[]): string[] {
  return items.length === 0 ? [] : [`## ${title}`, items.map((item) => `- ${item}`).join("\n")];
}
