import {
  acceptCompletion,
  autocompletion,
  closeBrackets,
  closeBracketsKeymap,
} from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap, indentWithTab } from "@codemirror/commands";
import { typescriptLanguage } from "@codemirror/lang-javascript";
import { python } from "@codemirror/lang-python";
import {
  bracketMatching,
  codeFolding,
  foldKeymap,
  indentOnInput,
  indentUnit,
  syntaxHighlighting,
} from "@codemirror/language";
import { lintKeymap } from "@codemirror/lint";
import { searchKeymap } from "@codemirror/search";
import type { Extension } from "@codemirror/state";
import {
  EditorView,
  highlightActiveLine,
  highlightSpecialChars,
  keymap,
  lineNumbers,
} from "@codemirror/view";
import { classHighlighter } from "@lezer/highlight";
import { languageOf } from "../../../../../graders/model/index.ts";
import { pythonDedent } from "./python-dedent.ts";

const LEAVE_WITHIN_MS = 10_000;

/** What one expects of a code editor, apart from types. */
export function editing(path: string): Extension {
  return [
    EditorView.cspNonce.of(
      document.querySelector<HTMLElement>("meta[name=style-nonce]")?.nonce ?? "",
    ),
    EditorView.contentAttributes.of({
      "aria-label": `Code of ${path}`,
      "aria-description": "To leave the editor, press Escape and then Tab.",
      tabindex: "0",
    }),
    // By default, an Escape that also closes something does not free the Tab key.
    EditorView.domEventObservers({
      keydown({ key }, view) {
        if (key === "Escape") view.setTabFocusMode(LEAVE_WITHIN_MS);
      },
    }),
    EditorView.lineWrapping,
    languageOf(path) === "python"
      ? [python(), pythonDedent, indentUnit.of("    "), autocompletion()]
      : typescriptLanguage,
    syntaxHighlighting(classHighlighter),
    lineNumbers(),
    highlightActiveLine(),
    highlightSpecialChars(),
    history(),
    codeFolding(),
    indentOnInput(),
    bracketMatching(),
    closeBrackets(),
    keymap.of([
      // The page grades on this key, so it must not insert a line.
      { key: "Mod-Enter", run: () => true },
      { key: "Tab", run: acceptCompletion },
      indentWithTab,
      ...closeBracketsKeymap,
      ...defaultKeymap,
      ...historyKeymap,
      ...searchKeymap,
      ...foldKeymap,
      ...lintKeymap,
    ]),
  ];
}
