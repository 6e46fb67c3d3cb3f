/**
 * Top-level names in kit and harness that were renamed after a release: the current name, and the name
 * that spec hashes still use. Without its entry, a rename would make stored grades outdated. An entry
 * applies to every module in both folders, so choose a name that none of them declares yet.
 */
export const FORMER_NAMES: ReadonlyMap<string, string> = new Map([
  ["FOREVER", "FOR_EVER"],
  ["MAX_CLIENTS", "MOST_CLIENTS"],
  ["MAX_DEPTH", "DEEPEST"],
  ["MAX_EVENTS", "MOST_ANSWERS"],
  ["MAX_LENGTH", "LONGEST"],
  ["MAX_NODES", "MOST_NODES"],
  ["MAX_ROWS", "MOST_ROWS"],
  ["MAX_SIZE", "LARGEST"],
  ["MAX_STEPS", "MOST_STEPS"],
  ["NOTABLE_KINDS", "TURNS"],
  ["buildTrace", "tellTrace"],
  ["concretize", "concretise"],
  ["finalize", "finalise"],
  ["formatClientMessage", "clientsMail"],
  ["formatFault", "tellFault"],
  ["formatLimiterCall", "tell"],
  ["formatMessage", "said"],
  ["formatSteps", "tell"],
  ["reportingPaths", "tellingPaths"],
  ["serialize", "serialise"],
  ["takeSnapshot", "picture"],
  ["traceExample", "tellExample"],
]);
