import { shareDelays } from "../model/delays.ts";
import { withStandIns } from "../model/stand-ins.ts";
import { addImpliedAttributes } from "./implied-attributes.ts";
import { matchColumnData } from "./names/data-in-columns.ts";
import { renameData } from "./names/rename-data.ts";
import type { Pass } from "./pass.ts";
import { separateAfterCommit } from "./steps/ended-transactions.ts";
import { finishRequests } from "./steps/finish-requests.ts";
import { addImpliedMisses } from "./steps/implied-misses.ts";
import { resolveNamedKeys } from "./steps/named-keys.ts";
import { normalizeAttributes } from "./steps/normalize-attributes.ts";
import { joinOutboxJobs } from "./steps/polled-outboxes.ts";
import { deriveFromValues } from "./values/derive-attributes.ts";

/** The passes that turn the steps as drawn into the steps that the rules judge, in order. */
export const PASSES: readonly Pass[] = [
  normalizeAttributes,
  separateAfterCommit,
  shareDelays,
  renameData,
  matchColumnData,
  addImpliedMisses,
  (paths, { assignment, keys }) => deriveFromValues(assignment.task, keys.model, paths),
  // From here on, a request also has the steps of the jobs that it starts.
  (paths, { assignment }) => joinOutboxJobs(assignment.task, paths),
  (paths, { assignment }) => finishRequests(paths, assignment.task.requests),
  (paths, { assignment }) =>
    paths.map((it) => withStandIns(it, assignment.task.requests[it.request ?? ""]?.ways ?? [])),
  resolveNamedKeys,
  addImpliedAttributes,
];
