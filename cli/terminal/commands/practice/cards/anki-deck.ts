import { type Card, nameOfId } from "../../../../../graders/study/index.ts";
import { escapeMarkup } from "../../../../ui/page/escape-markup.ts";

/** The start of every exported deck. It identifies a file as safe to overwrite. */
export const DECK_MARK = "#separator:Tab\n#html:true\n#notetype:Basic\n";

/**
 * Formats cards as a text file with the headers of Anki 2.1.54 and later ("Text Files" in its
 * manual). Anki identifies a note by its first field, so importing a later export updates the cards
 * and keeps their schedule. Columns have no names, because Anki translates those of its fields.
 */
export function ankiDeck(cards: readonly Card[]): string {
  const rows = cards.map(({ question, answer, tradeOff, source, chapter, kata }) => {
    const back = [
      html(answer),
      tradeOff && `<b>Trade-off:</b> ${html(tradeOff)}`,
      source && `<a href="${escapeMarkup(source.url)}">${html(source.title)}</a>`,
    ].filter((part) => part !== undefined);
    const name = nameOfId(chapter);
    const fields = [
      html(question),
      back.join("<br><br>"),
      `kata::${name}`,
      `${name} ${kata ?? ""}`.trim(),
    ];
    return fields.map((field) => `"${field.replaceAll('"', '""')}"`).join("\t");
  });
  return `${DECK_MARK}#deck column:3\n#tags column:4\n${rows.join("\n")}\n`;
}

function html(text: string): string {
  return escapeMarkup(text.replace(/\s+/g, " ")).replace(/`([^`]+)`/g, "<code>$1</code>");
}
