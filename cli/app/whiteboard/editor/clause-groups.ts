import { attributeOf } from "../../../../graders/designs/index.ts";
import {
  type Clause,
  optionsOf,
  type SentencePart,
  type StepPlace,
} from "../../../../graders/editor/index.ts";

/** The topics under "More", each with the attributes of its clauses. */
const TOPICS: Readonly<Record<string, string>> = {
  "When it runs": "async replied parallel every after batchEvery branch input",
  "Rows and concurrency": "id mode guard onConflict commit shard state olderThan",
  "Caching and expiration": "miss ttl browser sharedBy coalesce filledBy",
  "Failures and retries": "fail timeout retries backoff budget breaker key param ack outcome",
  "Routing and load": "route knows copy spread queues split readers except shed quota runs",
};

/** Descriptions by attribute, where kata has no question about it, or one that makes sense only after a finding. */
const DESCRIPTIONS: Readonly<Record<string, string>> = {
  every: "Runs at an interval, instead of once for each request",
  branch: "Runs only sometimes, or only after a failure",
  input: "Does it work on what an earlier timer has finished?",
  ttl: "When is the row or the cached copy dropped?",
  copy: "With replicas in several regions, which does it wait for?",
  readers: "Does one machine make all of these reads, or do many?",
  runs: "Does this call start another of your requests?",
};

/** The topics that have any of these clauses, each with its clauses. */
export function groupClauses(clauses: readonly Clause[]): [topic: string, members: Clause[]][] {
  return Object.entries(TOPICS).flatMap(([topic, attributes]) => {
    const members = clauses.filter(({ attribute }) => attributes.split(" ").includes(attribute));
    return members.length === 0 ? [] : [[topic, members]];
  });
}

/** What a clause is for. For most clauses, that is the question that the clause answers in Review. */
export function describeClause(
  clause: Clause,
  part: SentencePart["part"],
  place: StepPlace,
): string | undefined {
  const { attribute, isTiming } = clause;
  return (
    DESCRIPTIONS[attribute] ??
    (isTiming
      ? optionsOf(clause, part, place)[0]?.meaning
      : attributeOf(place.subject.task, attribute)?.ask)
  );
}
