import { format } from "prettier";
import { tableRow } from "../../../graders/designs/sheet/document/slots.ts";
import { PHRASES } from "../../../graders/designs/sheet/phrases/phrase-table.ts";

const INTRODUCTION = `# Phrases

<!-- Generated from graders/designs/sheet/phrases/phrase-table.ts by \`npm run build && npm run docs\`. -->

A step can state its [attributes](notation.md#attributes) as phrases. Join phrases with commas, and the steps of a transaction with \`+\`. With any other word before the brackets, kata reads none of its phrases.

    API->>DB: update drivers only if status is unchanged + write outbox
    Worker->>Stripe: call Stripe with idempotency key ride_id, with a timeout of 5s

- \`update\`, \`insert\`, \`upsert\` or \`increment\` can replace \`write\`.
- \`only if status is free\`, or \`available\`, counts as \`only if status is unchanged\`.
- \`CDC\` can replace \`relay\`.
- A named idempotency key must be a unique ID in your tables, or a key in your API.
- \`batchEvery=1s\` is short for \`loop every 1s\` around the step.
`;

/** The page's name in docs/, and its text. */
export async function phrasesPage(): Promise<[string, string]> {
  const head = ["phrase", "after", "technique", "stored as"];
  const rows = PHRASES.map(({ text, verbs, technique = "", pairs }) => [
    `\`${text}\``,
    verbs.join(", "),
    technique,
    `\`${pairs.map((pair) => pair.join("=")).join(", ")}\``,
  ]);
  const table = [head, head.map(() => "---"), ...rows].map(tableRow).join("\n");
  return [
    "reference/phrases.md",
    await format(`${INTRODUCTION}\n${table}`, { parser: "markdown" }),
  ];
}
