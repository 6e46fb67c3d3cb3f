import type { ConnectionApi } from "./model/connection.ts";
import type { InterviewApi } from "./model/interview.ts";
import type { OpinionApi } from "./model/opinion.ts";
import type { SayItApi } from "./model/say-it.ts";

/** The user's own language model. Only `kata open` has this, since a browser has no safe place for a key. */
export type ModelApi = ConnectionApi & SayItApi & InterviewApi & OpinionApi;
