import { JSON_OPTION, type Usage } from "../usage.ts";

export const DOCTOR = {
  name: "doctor",
  summary: "check that this machine can grade",
  options: [JSON_OPTION],
  examples: ["kata doctor"],
} as const satisfies Usage;

export const COMPLETION = {
  name: "completion",
  positional: "[shell] [words...]",
  summary: "complete commands, katas and properties in bash, zsh or fish",
  options: [],
  examples: [
    'eval "$(kata completion bash)"        in ~/.bashrc',
    'eval "$(kata completion zsh)"         in ~/.zshrc, after compinit',
    "kata completion fish | source         in ~/.config/fish/config.fish",
  ],
} as const satisfies Usage;
