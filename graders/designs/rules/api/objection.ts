import type { Diagnostic } from "../../text/diagnostic.ts";
import type { Choice } from "../../design/choice.ts";

/** What keeps an operation from passing: a fault, or a question with its answers. */
export type Objection = Diagnostic & { readonly choices?: readonly Choice[] };
