import type { ApiAnswer } from "../../sheet/api/api-notes.ts";
import type { InputKind } from "../../task/essentials.ts";

/** How to recognize a kind of input that an operation must not take. Patterns see a name's words, in the singular. */
export interface InputPattern {
  /** Unambiguous names, which fail without a question. */
  readonly terms?: readonly string[];
  /** Names that are asked about whatever else the operation takes. */
  readonly likely?: RegExp;
  /** Ambiguous names, which the candidate is asked about. */
  readonly possible: RegExp;
  /** Names that could mean either answer, asked about from the fifth edition on. Plurals count: `room` is no number. */
  readonly vague?: RegExp;
  /** Names that say that the field is harmless. */
  readonly harmless?: RegExp;
  /** Words in the operation's name or inputs that make a `possible` match harmless. */
  readonly excuse?: RegExp;
  /** The answer that is refused. */
  readonly wrong: ApiAnswer;
  readonly answers: readonly ApiAnswer[];
}

const SOMETHING_ELSE: ApiAnswer = { id: "something-else", text: "something else" };

function inputPattern(names: Omit<InputPattern, "answers">, right: ApiAnswer): InputPattern {
  // Sort alphabetically, so that the order does not reveal the correct answer.
  const sorted = [names.wrong, right].toSorted((a, b) => (a.text < b.text ? -1 : 1));
  return { ...names, answers: [...sorted, SOMETHING_ELSE] };
}

export const INPUT_PATTERNS: Readonly<Record<InputKind, InputPattern>> = {
  card: inputPattern(
    {
      // Card numbers are not listed: such a field may hold a provider's token or a gift card's number.
      terms: ["cvv", "cvc", "card cvv", "card cvc"],
      likely: /\b(?:(?:card|cc) ?(?:number|num|no)|pan|cv[vc]|ccv|security code)\b/,
      possible: /\b(?:card|cc|plastic)\b|^(?:payment|billing) (?:detail|info|data)$/,
      harmless: /\b(?:token\w*|id|ref|handle|last|brand|type|holder|fingerprint|saved|gift)\b/,
      wrong: { id: "card-number", text: "the card's number or security code" },
    },
    { id: "provider-token", text: "a token from the payment provider" },
  ),
  price: inputPattern(
    {
      possible: /\b(?:price|amount|total|fare|cost|charge|subtotal|fee|cent|discount|surge|bid)\b/,
      harmless: /\b(?:expected|quoted?|shown|seen|displayed|max|id|token|ref|code|tip|seat|type)\b/,
      wrong: { id: "charged-amount", text: "the amount that the server charges" },
    },
    { id: "compared-amount", text: "an amount that the server compares with its own" },
  ),
  whole: inputPattern(
    {
      likely: /\b(?:full|whole|entire) (?:text|doc|document|content|file|body|video)\b/,
      possible:
        /^(?:new |file |doc |document |video |raw )?(?:text|content|body|document|doc|file|snapshot|html|data|byte|binary|blob|video)$/,
      excuse:
        /\b(?:chunk|block|part|offset|range|pos|position|index|op|operation|delta|diff|patch)\b/,
      wrong: { id: "whole-content", text: "the whole file or document" },
    },
    { id: "one-part", text: "only one part or one change" },
  ),
  claim: inputPattern(
    {
      possible:
        /^(?:is |user |caller |my |account |subscription )?(?:role|admin|moderator|plan|tier|quota|premium|vip|verified|paid|balance)$/,
      wrong: { id: "client-claim", text: "a claim of the client, which the server believes" },
    },
    {
      id: "checked-value",
      text: "a value that the server checks, or that our own service supplies",
    },
  ),
  stock: inputPattern(
    {
      possible: /\b(?:available|availability|remaining|left|free|vacant|unsold)\b/,
      vague:
        /^(?:num |number of )?(?:rooms|seats|units)$|^(?:room |new )?(?:count|quantity|qty|inventory|stock)$/,
      wrong: { id: "number-left", text: "the number that is left, which replaces our own count" },
    },
    { id: "sellable-total", text: "the total that we may sell, from which we subtract our sales" },
  ),
  secret: inputPattern(
    {
      terms: ["password"],
      likely: /\b(?:password|passwd|pwd|secret)\b/,
      possible: /\b(?:api (?:dev )?key|apikey|(?:auth|access|session|bearer) token|jwt)\b/,
      harmless: /\b(?:id|name|prefix|hash)$/,
      wrong: { id: "secret", text: "the secret itself" },
    },
    { id: "public-id", text: "a public ID that grants no access" },
  ),
};
