import { type Message, type Messages, inEveryFace, inNotation } from "../message.ts";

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
    what: `No operation was found for "${label}".`,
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
