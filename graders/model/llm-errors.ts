import { EXIT } from "./exit-code.ts";

/** Errors for the user's own language model; part of the table in error-table.ts. */
export const LLM_ERRORS = {
  "no-model": {
    exit: EXIT.usage,
    title: "No model is connected.",
    hint: "Connect one: kata open model",
  },
  "model-failed": {
    exit: EXIT.usage,
    title: "The request to {host} failed: {why}.",
    hint: "{next}",
  },
  "model-context-full": {
    exit: EXIT.usage,
    title: "The request is too long for your model{detail}.",
    hint: "{next}",
  },
  "model-limit-reached": {
    exit: EXIT.usage,
    title: "This request would exceed your limit of {limit} tokens a day.",
    hint: "Raise the limit on the Model page, or go on tomorrow.",
  },
  "model-setting-wrong": {
    exit: EXIT.usage,
    title: "kata cannot use this {setting}.",
    hint: "{next}",
  },
  "model-reply-unusable": {
    exit: EXIT.usage,
    title: "Your model {why}.",
    hint: "Try again. If it keeps happening, connect a larger model.",
  },
} as const;
