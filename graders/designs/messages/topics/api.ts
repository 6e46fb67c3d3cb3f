import type { InputKind } from "../../task/essentials.ts";
import { apiNote } from "../../sheet/api/api-note.ts";
import { type Message, type Messages, inEveryFace, inNotation } from "../../text/message.ts";
import { asSentence } from "../../text/phrases.ts";

type OfOperation = {
  /** The candidate's own name for it: `POST /tweets`. */
  readonly operation: string;
};

type OfRole = OfOperation & {
  readonly role: string;
};

type Labeled = {
  /** The task's name for the operation: "Post a tweet". */
  readonly label: string;
  /** The task's ID for the operation, by which an answer on the sheet names it. */
  readonly operationId: string;
};

const TERMS: ReadonlyMap<string, string> = new Map([
  ["cursor", "A cursor names the item at which the previous page ended."],
  ["page size", "The page size is the most items that one response may hold."],
  [
    "idempotency key",
    "An idempotency key is the same in every attempt at one request, and in no other request.",
  ],
]);

const REFUSED_INPUTS: Readonly<Record<InputKind, (operation: string, field: string) => Message>> = {
  card: (operation, field) => ({
    what: `\`${operation}\` takes card data, in \`${field}\`.`,
    why: "Every server and log on that path then handles card data, and one leak exposes the cards.",
    hint: "Let the client send the card straight to the payment provider, and take the token that it gets back.",
  }),
  price: (operation, field) => ({
    what: `\`${operation}\` lets the client decide what is charged, in \`${field}\`.`,
    why: "Anybody can edit a request, and name a price of one cent.",
    hint: "Work out the price on the server. The client may send the price that it showed, for the server to compare.",
  }),
  whole: (operation, field) => ({
    what: `\`${operation}\` takes the whole content at once, in \`${field}\`.`,
    why: "A small change or a broken connection then means sending everything again.",
    hint: "Send one edit or one part in each request.",
  }),
  claim: (operation, field) => ({
    what: `\`${operation}\` believes what the client claims in \`${field}\`.`,
    why: "Anybody can edit a request, and claim whatever suits them.",
    hint: "Look that value up on the server, and leave it out of the request.",
  }),
  stock: (operation, field) => ({
    what: `\`${operation}\` overwrites the number that is left, with \`${field}\`.`,
    why: "The caller may not have heard of your latest sales, so what you have sold goes back on sale.",
    hint: "Take the total that you may sell, and subtract your own sales from that total.",
  }),
  secret: (operation, field) => ({
    what: `\`${operation}\` has a secret in its URL, in \`${field}\`.`,
    why: "URLs end up in access logs, proxies and the browser's history.",
    hint: "Send the secret in a header, such as Authorization.",
  }),
};

function byNote(operationId: string, subject: string): Message["action"] {
  return {
    terminal: `To answer, add the line \`${apiNote(operationId, subject, "…")}\` at the end of your API.`,
  };
}

/** About the operations of an API. */
export const API = {
  "api-empty": (): Message => ({
    what: "No operation was read yet.",
    action: {
      ...inNotation(
        "Write each on a line of its own, like `POST /orders` or `createOrder(items)`.",
      ),
      app: "Under Sheet, write each call that a client can make on a line of its own, like `POST /orders` or `createOrder(items)`.",
    },
  }),
  "api-too-long": (): Message => ({
    what: "The API is too long, so it was read only up to this line.",
  }),
  "api-without-errors": (): Message => ({
    what: "No operation names an error case, such as 401, 404, 409 or 429.",
  }),
  "too-many-operations": ({ max }: { max: number }): Message => ({
    what: `Only the first ${max} operations were read.`,
  }),
  "operation-missing": ({ label }: { label: string }): Message => ({
    what: `Your API has no operation for "${label}".`,
  }),
  "ask-operation": ({ label, operationId }: Labeled): Message => ({
    what: `Which operation of your API does a client call for "${label}"?`,
    action: byNote(operationId, "operation"),
  }),
  "ask-operation-input": (p: OfRole & Labeled): Message => ({
    what: `Which input of \`${p.operation}\` is the ${p.role}?`,
    why: TERMS.get(p.role),
    action: byNote(p.operationId, p.role),
  }),
  "ask-operation-output": (p: OfRole & Labeled): Message => ({
    what: `Which part of the response to \`${p.operation}\` is the ${p.role}?`,
    action: byNote(p.operationId, p.role),
  }),
  "ask-operation-status": (p: OfOperation & Labeled): Message => ({
    what: `Which HTTP status does \`${p.operation}\` answer with when it succeeds?`,
    action: byNote(p.operationId, "status"),
  }),
  "ask-whose-id": (p: OfOperation & Labeled & { field: string }): Message => ({
    what: `\`${p.operation}\` takes \`${p.field}\`. Which user is that?`,
    action: byNote(p.operationId, `user in ${p.field}`),
  }),
  "ask-input-value": (p: OfOperation & Labeled & { field: string }): Message => ({
    what: `\`${p.operation}\` takes \`${p.field}\`. What does that field hold?`,
    action: byNote(p.operationId, `value in ${p.field}`),
  }),
  "ask-repeat-effect": (p: OfOperation & Labeled): Message => ({
    what: `The same \`${p.operation}\` request arrives twice. What is the effect of the repeat?`,
    action: byNote(p.operationId, "effect of a repeat"),
  }),
  "api-to-match": (): Message => ({
    what: "The names in your API do not tell which operation is which. Say that when kata asks you, which it does as soon as all requests work.",
  }),
  "operation-takes-too-much": (p: OfOperation & { field: string; kind: InputKind }): Message =>
    REFUSED_INPUTS[p.kind](p.operation, p.field),
  "operation-may-lack": ({ needs }: { needs: readonly string[] }): Message => ({
    what: `An interviewer may also look for: ${needs.join(", ")}. This note costs no points.`,
  }),
  "operation-lacks-input": (p: OfRole): Message => ({
    what: `\`${p.operation}\` does not take the ${p.role}.`,
    why: "The server cannot carry out the request without knowing that.",
    action: inEveryFace("Add a field for it to the path, the query or the body."),
  }),
  "operation-lacks-output": (p: OfRole): Message => ({
    what: `\`${p.operation}\` does not return the ${p.role}.`,
    why: "The client needs that for whatever it does next.",
    action: inEveryFace("Name it in the response, after `->`."),
  }),
  "operation-returns-everything": (p: OfOperation): Message => ({
    what: `\`${p.operation}\` returns the whole list at once.`,
    why: "The response gets larger and slower as the list grows.",
    hint: "Let the client ask for one page at a time, and say where that page begins.",
  }),
  "operation-lacks-cursor": (p: OfOperation): Message => ({
    what: `\`${p.operation}\` returns only the first page.`,
    why: "None of its inputs says where the next page begins.",
    hint: "Take a cursor, such as the ID of the last item that the client has seen.",
  }),
  "operation-pages-by-offset": (p: OfOperation & { field: string }): Message => ({
    what: `\`${p.operation}\` finds a page by counting from the top of the list, with \`${p.field}\`.`,
    why: "New items arrive between two pages and shift the list, so the client sees some items twice or misses some.",
    hint: "Take a cursor, such as the ID of the last item that the client has seen, and continue from that item.",
  }),
  "operation-unsafe-to-retry": (p: OfOperation): Message => ({
    what: `\`${p.operation}\` is not safe to retry.`,
    why: "If the response is lost and the client sends the request again, the server cannot tell that from a new request.",
    hint: "Take an idempotency key: a value that the client makes up once, and sends with every attempt.",
    lesson: "retries",
  }),
  "operation-believes-caller": (p: OfOperation & { field: string }): Message => ({
    what: `\`${p.operation}\` lets anybody act as any user, by sending that user's ID in \`${p.field}\`.`,
    hint: "The server already knows who is calling, from the session or the access token. Leave the ID out of the request.",
  }),
  "operation-writes-by-get": (p: OfOperation & { label: string; isHttp: boolean }): Message => ({
    what: p.isHttp
      ? `\`${p.operation}\` is a GET, but "${p.label}" changes data.`
      : `\`${p.operation}\` is a query, but "${p.label}" changes data.`,
    why: "Browsers, crawlers and caches treat a read as harmless, so they may repeat it, send it unasked, or never pass it on.",
    hint: p.isHttp
      ? "Use POST, PUT, PATCH or DELETE for a change."
      : "Use a mutation for a change.",
  }),
  "operation-wrong-status": (p: OfOperation & { status: string; isWrite: boolean }): Message => ({
    what: `\`${p.operation}\` answers with ${p.status} when it succeeds, which tells the client that something else has happened.`,
    hint: p.isWrite
      ? "A write answers with 200, with 201 if it has created something, with 202 if the work goes on, or with 204 if it returns nothing."
      : "A read answers with 200, or with a redirect such as 302.",
  }),
  "operation-harmful-status": (
    p: OfOperation & { status: string; consequence: string },
  ): Message => ({
    what: `\`${p.operation}\` answers with ${p.status}.`,
    why: asSentence(p.consequence),
    hint: "Choose the status by what the client should do next, and whether it may remember the answer.",
  }),
  "operation-incomplete": ({ needs }: { needs: readonly string[] }): Message => ({
    what: `This operation still needs: ${needs.join(", ")}.`,
  }),
  "operation-unreadable": (): Message => ({
    what: "This line was not read as an operation.",
    action: inEveryFace("Write a method and a path, or a call such as `name(arguments)`."),
  }),
  "operation-read-as-detail": (): Message => ({
    what: "This line was read as part of the operation above it.",
    action: inEveryFace(
      "For an operation of its own, write a method and a path, or a call such as `name(arguments)`.",
    ),
  }),
  "operation-without-method": (): Message => ({
    what: "This path has no method.",
    action: inEveryFace("Put GET, POST, PUT, PATCH or DELETE before it."),
  }),
  "operation-verb-in-path": ({ verb }: { verb: string }): Message => ({
    what: `The path has the verb "${verb}", although the method already says what happens.`,
  }),
  "operation-get-with-body": (): Message => ({ what: "This GET has a body." }),
  "operation-without-paging": (): Message => ({
    what: "This returns a list without a limit or a cursor.",
  }),
  "operation-trusts-caller": ({ field }: { field: string }): Message => ({
    what: `The caller says who they are, in \`${field}\`.`,
    action: inEveryFace("Take it from the session."),
  }),
  "operation-redirect-without-status": (): Message => ({
    what: "This redirect does not name its status, such as 301, 302 or 307.",
  }),
  "operation-returns-boolean": (): Message => ({
    what: "This creates something and returns a boolean, but the caller needs an ID.",
  }),
} satisfies Messages;
