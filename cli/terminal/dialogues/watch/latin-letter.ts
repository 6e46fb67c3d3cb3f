const QWERTY = "qwertyuiopasdfghjklzxcvbnm";
/** What those keys type in Russian, Ukrainian and Greek. A terminal does not say which key it was. */
const LAYOUTS = [
  "йцукенгшщзфывапролдячсмить",
  "йцукенгшщзфівапролдячсмить",
  "qςερτυθιοπασδφγηξκλζχψωβνμ",
];

/**
 * The letter that a US keyboard has on the key of this character, or else the character.
 * It must not answer a question: the Russian for "no" begins on the key of Y.
 */
export function latinLetter(typed: string): string {
  const places = LAYOUTS.map((keys) => keys.split("").indexOf(typed.toLowerCase()));
  return QWERTY[Math.max(...places)] ?? typed;
}
