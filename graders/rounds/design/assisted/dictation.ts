import { z } from "zod";
import { BOX_KINDS } from "../../../designs/task/capacities.ts";

/* What an assistant may put on a sheet. The descriptions are written for the assistant. */

const Name = z
  .string()
  .trim()
  .min(1)
  .max(100)
  .regex(/^[^\r\n]*$/, "must be one line");
const Text = z.string().max(10_000);
const Count = z.int().min(1).max(1_000_000).optional();
const quote = z.string().min(1).max(1000).describe("The candidate's recorded words that say this");
const listOf = <Item extends z.ZodType>(item: Item): z.ZodOptional<z.ZodArray<Item>> =>
  z.array(item).max(40).optional();

const DictatedBox = z.strictObject({
  name: Name,
  kind: z.enum(BOX_KINDS).optional().describe("Required for a new box"),
  machines: Count.describe("In all. Never work out shards from it yourself"),
  shards: Count,
  copies: Count.describe("The replicas of each shard, counting the primary"),
  shardKey: Name.optional().describe("The partition key"),
  regions: Count.describe("Only if the problem has regions"),
  remove: z.boolean().optional().describe("Removes the box and its steps"),
  quote,
});
export type DictatedBox = z.infer<typeof DictatedBox>;

const DictatedPath = z.strictObject({
  request: Name.describe('A request\'s ID, or "job 1", "job 2" and so on for background jobs'),
  steps: z
    .array(z.string().max(500))
    .max(100)
    .describe("All its lines, such as `API->>DB: write notes`"),
  quote,
  attributes: listOf(
    z.strictObject({ attribute: Name.describe("Such as ttl=5m"), quote }),
  ).describe("A quote for each attribute that these steps add"),
  dropAttributes: listOf(Name).describe(
    "A step keeps the attributes that it had. Name here any that the candidate has taken back, such as ttl",
  ),
});
export type DictatedPath = z.infer<typeof DictatedPath>;

export const Dictation = z.strictObject({
  boxes: listOf(DictatedBox).describe(
    "Adds or changes boxes. Leave out any size that was not stated",
  ),
  paths: listOf(DictatedPath).describe("Replaces the steps of requests and jobs"),
  changes: listOf(
    z.strictObject({
      line: z
        .string()
        .trim()
        .min(1)
        .max(500)
        .regex(/^[^\r\n]*$/, "must be one line"),
      quote,
    }),
  ).describe(
    "Answers the open challenge, by the step numbers from next_question: `3: <what step 3 does, as SQL, a Redis command, or a verb with its data and phrases>`, `after 3: API -> DB: read notes`, `remove 3`, `move 3 to 2`, `explain: <their words>`, or `as drawn` if they confirm kata's assumption",
  ),
  estimates: listOf(
    z.strictObject({
      id: Name,
      figure: Name.describe("As said, even if wrong: 7K/s, 80 MB"),
      quote,
    }),
  ),
  parts: listOf(
    z.strictObject({
      part: z.enum(["requirements", "dataModel", "api", "policy"]),
      text: Text,
      quote,
    }),
  ).describe(
    "Replaces a part's whole text, one item a line. Tables: `notes(id pk, userId fk, slug unique, body)`. API: `POST /v1/notes {body} -> 201 {id}`, or `createNote(body) -> id` for RPCs and socket messages. Policy, only with the settings that were said: `timeout=1s, retries=3, backoff=1s, budget=10%, shed=250ms, breaker=5s, coalesce=yes, queues=separate, quota=sender`",
  ),
  decisions: listOf(z.string().min(1).max(1000)).describe(
    "Quotes of decisions that no box, step or table can express. They are added to the worksheet, but not tested",
  ),
  answers: listOf(z.strictObject({ question: Name, choice: Name, quote })).describe(
    "Answers to kata's questions, by their IDs. The choice `none` withdraws a lettered answer",
  ),
});
export type Dictation = z.infer<typeof Dictation>;
