import type { ApiNotes } from "../../sheet/api/api-notes.ts";
import type { Casting } from "../../sheet/api/cast-fields.ts";
import type { Signature } from "../../sheet/api/read-signatures.ts";
import { CURSOR, IDEMPOTENCY_KEY, PAGE_SIZE, type Role } from "../../sheet/api/roles.ts";
import type { Operation } from "../../task/system.ts";
import { purposeOf } from "../../text/field-purpose.ts";
import { inEveryFace, type Message } from "../../text/message.ts";
import { defineMessage } from "../rule.ts";
import { byNote, type Labeled, type Objection, type OfOperation } from "./objection.ts";

type OfRole = OfOperation & {
  readonly role: string;
};

const TERMS: ReadonlyMap<string, string> = new Map([
  ["cursor", "A cursor names the item at which the previous page ended."],
  ["page size", "The page size is the most items that one response may hold."],
  [
    "idempotency key",
    "An idempotency key is the same in every attempt at one request, and in no other request.",
  ],
]);

export const FIELD_MESSAGES = {
  "ask-operation-input": defineMessage({
    word: (p: OfRole & Labeled): Message => ({
      what: `Which input of \`${p.operation}\` is the ${p.role}?`,
      why: TERMS.get(p.role),
      action: byNote(p.operationId, p.role),
    }),
    examples: [
      { label: "Post a tweet", operationId: "postTweet", operation: "POST /tweets", role: "text" },
      {
        label: "Post a tweet",
        operationId: "postTweet",
        operation: "POST /tweets",
        role: "idempotency key",
      },
    ],
  }),
  "ask-operation-output": defineMessage({
    word: (p: OfRole & Labeled): Message => ({
      what: `Which part of the response to \`${p.operation}\` is the ${p.role}?`,
      action: byNote(p.operationId, p.role),
    }),
    examples: [
      {
        label: "Post a tweet",
        operationId: "postTweet",
        operation: "POST /tweets",
        role: "tweet ID",
      },
    ],
  }),
  "operation-lacks-input": defineMessage({
    skill: "apis",
    word: (p: OfRole): Message => ({
      what: `\`${p.operation}\` does not take the ${p.role}.`,
      why: "The server cannot carry out the request without knowing that.",
      action: inEveryFace("Add a field for it to the path, the query or the body."),
    }),
    examples: [{ operation: "POST /tweets", role: "text" }],
  }),
  "operation-lacks-output": defineMessage({
    skill: "apis",
    word: (p: OfRole): Message => ({
      what: `\`${p.operation}\` does not return the ${p.role}.`,
      why: "The client needs that for whatever it does next.",
      action: inEveryFace("Name it in the response, after `->`."),
    }),
    examples: [{ operation: "POST /tweets", role: "tweet ID" }],
  }),
  "operation-returns-everything": defineMessage({
    skill: "apis",
    word: (p: OfOperation): Message => ({
      what: `\`${p.operation}\` returns the whole list at once.`,
      why: "The response gets larger and slower as the list grows.",
      hint: "Let the client ask for one page at a time, and say where that page begins.",
    }),
    examples: [{ operation: "GET /feed" }],
  }),
  "operation-lacks-cursor": defineMessage({
    skill: "apis",
    word: (p: OfOperation): Message => ({
      what: `\`${p.operation}\` returns only the first page.`,
      why: "None of its inputs says where the next page begins.",
      hint: "Take a cursor, such as the ID of the last item that the client has seen.",
    }),
    examples: [{ operation: "GET /feed" }],
  }),
  "operation-pages-by-offset": defineMessage({
    skill: "apis",
    word: (p: OfOperation & { field: string }): Message => ({
      what: `\`${p.operation}\` finds a page by counting from the top of the list, with \`${p.field}\`.`,
      why: "New items arrive between two pages and shift the list, so the client sees some items twice or misses some.",
      hint: "Take a cursor, such as the ID of the last item that the client has seen, and continue from that item.",
    }),
    examples: [{ operation: "GET /feed", field: "page" }],
  }),
};

/** For each role that no field plays: the question which does, or else what is missing. */
export function checkFields(
  asked: Operation,
  written: Signature,
  cast: readonly Casting[],
  notes: ApiNotes,
): Objection[] {
  const { id: operationId, label, essentials } = asked;
  const operation = written.name;
  const offset = written.takes.find(({ name }) => purposeOf(name) === "offset");
  const hasCursor = written.takes.some(({ name }) => purposeOf(name) === "cursor");
  const byOffset: Objection | undefined = offset && {
    rule: "operation-pages-by-offset",
    params: { operation, field: offset.name },
  };
  return cast.flatMap(({ role, field, candidates }): Objection | [] => {
    if (field !== undefined) {
      const isShifted = role.name === PAGE_SIZE && essentials?.isChanging === true && !hasCursor;
      return (isShifted && byOffset) || [];
    }
    if (candidates.length === 0) return (role.name === CURSOR && byOffset) || lackOf(role, written);
    const names = candidates.map(({ name }) => name);
    return {
      rule: role.side === "takes" ? "ask-operation-input" : "ask-operation-output",
      params: { label, operationId, operation, role: role.name },
      choices: notes.choices(asked, role.name, names),
    };
  });
}

function lackOf({ name: role, side }: Role, { name: operation, takes }: Signature): Objection {
  if (side === "returns") return { rule: "operation-lacks-output", params: { operation, role } };
  if (role === IDEMPOTENCY_KEY) return { rule: "operation-unsafe-to-retry", params: { operation } };
  if (role === CURSOR && takes.some(({ name }) => purposeOf(name) === "limit"))
    return { rule: "operation-lacks-cursor", params: { operation } };
  return role === CURSOR || role === PAGE_SIZE
    ? { rule: "operation-returns-everything", params: { operation } }
    : { rule: "operation-lacks-input", params: { operation, role } };
}
