/** Long edits, and texts that are not plain letters. */
import { equal, FRAGILE_TEXT, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/replication/collaborative-text/stub.ts";

const asJson = (message: Stub.Json): Stub.Json => JSON.parse(JSON.stringify(message)) as Stub.Json;

export function textCases(SharedText: typeof Stub.SharedText): WorkedCases {
  return {
    "spaces, line ends, accents and repeated letters are kept as typed": () => {
      for (const typed of [" a ", "a\r\nb", "e\u0301\u00e9", "000", "$&$&", "😀😀", FRAGILE_TEXT]) {
        const text = new SharedText("Ann");
        text.insert(0, typed);
        equal(text.toString(), typed, "the text after one insert");
        text.delete(1, 1);
        equal(
          text.toString(),
          typed.charAt(0) + typed.slice(2),
          `${JSON.stringify(typed)} after delete(1, 1)`,
        );
      }
    },
  };
}

export function longEditCases(SharedText: typeof Stub.SharedText): WorkedCases {
  return {
    'Ann types "x", pastes 1,999 letters after it and deletes 1,990 of them; Ben receives the newest first':
      () => {
        const [ann, ben] = [new SharedText("Ann"), new SharedText("Ben")];
        const messages = [
          asJson(ann.insert(0, "x")),
          asJson(ann.insert(1, "y".repeat(1_999))),
          asJson(ann.delete(1, 1_990)),
        ];
        for (const message of messages.toReversed()) ben.receive(message);
        equal(ben.toString(), "xyyyyyyyyy", "Ben's text");
      },
    'Ben pastes 1,100 letters, while Ann types "a" and Cy "c" at the same place': () => {
      const texts = ["Ann", "Ben", "Cy"].map((name) => new SharedText(name));
      const messages = ["a", "b".repeat(1_100), "c"].map((word, i) =>
        asJson(texts[i]!.insert(0, word)),
      );
      const [ann, ...others] = texts.map((text, own) => {
        for (const message of messages.toSpliced(own, 1)) text.receive(asJson(message));
        return text.toString();
      });
      equal(ann!.length, 1_102, "the length of Ann's text");
      for (const other of others) equal(other, ann, "another text, given Ann's");
    },
    'Ann and Ben each type on the same side of her "x"; Cy receives both edits before the "x"':
      () => {
        for (const index of [0, 1]) {
          const [ann, ben, cy] = [
            new SharedText("Ann"),
            new SharedText("Ben"),
            new SharedText("Cy"),
          ];
          const first = asJson(ann.insert(0, "x"));
          ben.receive(asJson(first));
          const [ofAnn, ofBen] = [asJson(ann.insert(index, "a")), asJson(ben.insert(index, "b"))];
          for (const message of [ofAnn, ofBen, first]) cy.receive(asJson(message));
          ann.receive(ofBen);
          equal(cy.toString(), ann.toString(), "Cy's text, given Ann's");
        }
      },
  };
}
