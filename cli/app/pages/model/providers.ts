import type { Question } from "../../../ui/progress/plan-questions.ts";
import type { Provider } from "../../../workspace/api/model/connection.ts";

export const PROVIDER_QUESTION: Question<Provider> = {
  text: "Provider",
  options: [
    { value: "openai", label: "OpenAI", hint: "" },
    { value: "anthropic", label: "Anthropic", hint: "" },
    { value: "google", label: "Google", hint: "" },
    { value: "compatible", label: "Compatible", hint: "Ollama and others" },
  ],
};

export const PROVIDER_ADDRESSES: Readonly<Record<Provider, string>> = {
  openai: "https://api.openai.com/v1",
  anthropic: "https://api.anthropic.com/v1",
  google: "https://generativelanguage.googleapis.com/v1beta",
  compatible: "",
};

export const COMPATIBLE_ADDRESSES: Readonly<Record<string, string>> = {
  Ollama: "http://127.0.0.1:11434/v1",
  "LM Studio": "http://127.0.0.1:1234/v1",
  OpenRouter: "https://openrouter.ai/api/v1",
};
