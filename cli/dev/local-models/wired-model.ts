import { TEST_TOOL } from "../../llm/connection/test-call.ts";
import { bool, encodeGguf, float, int, list, type Tensor, text, uint, type Value } from "./gguf.ts";

/*
 * A tiny Llama whose weights are set by hand, so that each token decides the next. It calls the test
 * call's tool after a user's turn, and says one sentence after a tool's result. It tests protocols, never quality.
 */

const WIDTH = 64;
const TOKEN_TYPE = { normal: 1, unknown: 2, control: 3, byte: 6 };

export const WIRED_REPLY = "Okay, go on!";
const CALL = `\n{"name": "${TEST_TOOL}", "arguments": {"word": "ready"}}\n`;
const END = "<|im_end|>";

/** A prompt ends with a line break, or with `~` after a tool's result. Each chain starts at one of those. */
const CHAINS = [
  [byteToken(0x0a), "<tool_call>", CALL, "</tool_call>", END],
  [byteToken(0x7e), WIRED_REPLY, END],
];

/** Any other text takes one token for each byte. */
const VOCABULARY = [
  ...typed(TOKEN_TYPE.unknown, ["<unk>"]),
  ...typed(TOKEN_TYPE.control, ["<s>", END, "<|im_start|>"]),
  ...typed(
    TOKEN_TYPE.byte,
    Array.from({ length: 256 }, (_, byte) => byteToken(byte)),
  ),
  ...typed(TOKEN_TYPE.normal, [" ", "<tool_call>", CALL, "</tool_call>", WIRED_REPLY]),
];

/** The prompt's format in Jinja, for llama.cpp. */
const CHAT_TEMPLATE = `{% if tools %}<|im_start|>system
<tools>{% for tool in tools %}{{ tool | tojson }}{% endfor %}</tools><|im_end|>
{% endif %}{% for message in messages %}<|im_start|>{{ message.role }}
{{ message.content or '' }}{% for call in message.tool_calls or [] %}<tool_call>
{"name": "{{ call.function.name }}", "arguments": {{ call.function.arguments | tojson }}}
</tool_call>{% endfor %}<|im_end|>
{% endfor %}{% if add_generation_prompt %}<|im_start|>assistant
{% if messages[-1].role == 'tool' %}~{% endif %}{% endif %}`;

/** The same format in Go's syntax, for Ollama. */
export const OLLAMA_TEMPLATE = `{{ if .Tools }}<|im_start|>system
<tools>{{ range .Tools }}{{ . }}{{ end }}</tools><|im_end|>
{{ end }}{{ $role := "" }}{{ range .Messages }}{{ $role = .Role }}<|im_start|>{{ .Role }}
{{ .Content }}{{ if .ToolCalls }}<tool_call>
{{ range .ToolCalls }}{"name": "{{ .Function.Name }}", "arguments": {{ .Function.Arguments }}}
{{ end }}</tool_call>{{ end }}<|im_end|>
{{ end }}<|im_start|>assistant
{{ if eq $role "tool" }}~{{ end }}`;

export function wiredModel(): Buffer {
  return encodeGguf(metadata(), tensors());
}

function metadata(): Record<string, Value> {
  return {
    "general.architecture": text("llama"),
    "general.file_type": uint(0),
    "llama.context_length": uint(131_072),
    "llama.embedding_length": uint(WIDTH),
    "llama.feed_forward_length": uint(WIDTH),
    "llama.block_count": uint(1),
    "llama.vocab_size": uint(VOCABULARY.length),
    "llama.rope.dimension_count": uint(WIDTH),
    "llama.attention.head_count": uint(1),
    "llama.attention.head_count_kv": uint(1),
    "llama.attention.layer_norm_rms_epsilon": float(1e-5),
    "tokenizer.ggml.model": text("llama"),
    "tokenizer.ggml.tokens": list(VOCABULARY.map(({ token }) => text(token.replaceAll(" ", "▁")))),
    "tokenizer.ggml.scores": list(VOCABULARY.map(() => float(0))),
    "tokenizer.ggml.token_type": list(VOCABULARY.map(({ type }) => int(type))),
    "tokenizer.ggml.add_space_prefix": bool(false),
    "tokenizer.ggml.bos_token_id": uint(idOf("<s>")),
    "tokenizer.ggml.eos_token_id": uint(idOf(END)),
    "tokenizer.chat_template": text(CHAT_TEMPLATE),
  };
}

/** The only layer is all zeros, so a token's embedding reaches the output unchanged. */
function tensors(): Record<string, Tensor> {
  const embedding = filled(0, WIDTH, VOCABULARY.length);
  const output = filled(0, WIDTH, VOCABULARY.length);
  const links = CHAINS.flatMap((chain) =>
    chain.slice(1).map((to, at) => ({ from: chain[at] ?? END, to })),
  );
  for (const [channel, { from, to }] of links.entries()) {
    embedding.weights[idOf(from) * WIDTH + channel] = 1;
    output.weights[idOf(to) * WIDTH + channel] = 9;
  }
  const all: Record<string, Tensor> = { "token_embd.weight": embedding, "output.weight": output };
  for (const name of ["output_norm", "blk.0.attn_norm", "blk.0.ffn_norm"])
    all[`${name}.weight`] = filled(1, WIDTH);
  for (const name of [
    "attn_q",
    "attn_k",
    "attn_v",
    "attn_output",
    "ffn_gate",
    "ffn_up",
    "ffn_down",
  ])
    all[`blk.0.${name}.weight`] = filled(0, WIDTH, WIDTH);
  return all;
}

function filled(weight: number, ...shape: number[]): Tensor {
  return { shape, weights: new Float32Array(shape.reduce((a, b) => a * b)).fill(weight) };
}

function typed(type: number, tokens: readonly string[]): { token: string; type: number }[] {
  return tokens.map((token) => ({ token, type }));
}

function byteToken(byte: number): string {
  return `<0x${byte.toString(16).toUpperCase().padStart(2, "0")}>`;
}

function idOf(wanted: string): number {
  return VOCABULARY.findIndex(({ token }) => token === wanted);
}
